package dev.hearsay.agent.cli.args;

import dev.hearsay.agent.config.ConfigException;

/** A flag or an argument that breaks its rule. The message is one line: the flag, the value and the rule. */
public final class UsageException extends Exception {
    private static final long serialVersionUID = 1L;

    public UsageException(String message) {
        super(message);
    }

    /** Gives each mistake an error line. */
    public UsageException(ConfigException cause) {
        super(String.join("\nError: ", cause.mistakes()));
    }

    /** Returns the exception for a flag's value that breaks its rule. */
    public static UsageException invalid(String flag, String value, String rule) {
        return new UsageException("invalid value '" + value + "' for " + flag + ": " + rule);
    }
}
