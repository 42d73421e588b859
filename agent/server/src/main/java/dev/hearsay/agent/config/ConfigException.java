package dev.hearsay.agent.config;

import java.util.List;
import java.util.stream.Stream;

/**
 * A setting that breaks its rule, or a file that cannot be read. The message is one line: where, which setting, which rule. Other
 * mistakes that were found with it are suppressed exceptions.
 */
public final class ConfigException extends Exception {
    private static final long serialVersionUID = 1L;

    /** With that line. */
    public ConfigException(String message) {
        super(message);
    }

    /** All that is wrong, a line each. */
    public List<String> mistakes() {
        return Stream.concat(Stream.of(this), Stream.of(getSuppressed()))
                .map(each -> String.valueOf(each.getMessage()))
                .toList();
    }
}
