package dev.hearsay.agent.tasks;

import dev.hearsay.agent.CommandName;

/** The board does not do what was asked. The message says why, and what to do next. */
public final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String reason;
    private final String commandAdvice;

    /** Makes a refusal that names neither a tool nor a command. */
    public Refusal(String message) {
        this(message, "", "");
    }

    /** Makes a refusal whose next step differs between the tools and {@code hearsay tasks}. The message is for the tools. */
    public Refusal(String reason, String toolAdvice, String commandAdvice) {
        super((reason + " " + toolAdvice).strip(), null, false, false);
        this.reason = reason;
        this.commandAdvice = commandAdvice;
    }

    /** Returns the message without tools and commands. */
    public String reason() {
        return reason;
    }

    /** Returns the message for a user of the command line. */
    public String forCommand() {
        return (reason + " " + commandAdvice).strip();
    }

    /** Quotes a command of {@code hearsay tasks}. */
    public static String command(String arguments) {
        return "'" + CommandName.text() + " tasks " + arguments + "'";
    }

    /** Quotes input for a message, cut to a length that a message can bear. */
    public static String quote(String text) {
        return "'" + Texts.cut(text, 100) + "'";
    }
}
