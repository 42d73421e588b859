package dev.hearsay.agent.tasks;

/** The board does not do what was asked. The message says why, and what to do next. */
public final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public Refusal(String message) {
        super(message, null, false, false);
    }

    /** Quotes input for a message, cut to a length that a message can bear. */
    public static String quote(String text) {
        return "'" + Texts.cut(text, 100) + "'";
    }
}
