package dev.hearsay.agent.config;

import java.util.List;
import java.util.stream.Stream;

/**
 * A setting breaks its rule, or a file cannot be read. The message is one line with place, setting and rule. Further mistakes are
 * attached as suppressed exceptions.
 */
public final class ConfigException extends Exception {
    private static final long serialVersionUID = 1L;

    public ConfigException(String message) {
        super(message);
    }

    /** Returns all mistakes, one line each. */
    public List<String> mistakes() {
        return Stream.concat(Stream.of(this), Stream.of(getSuppressed()))
                .map(each -> String.valueOf(each.getMessage()))
                .toList();
    }
}
