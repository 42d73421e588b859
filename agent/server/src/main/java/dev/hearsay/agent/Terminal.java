package dev.hearsay.agent;

/** Tells whether output goes to a terminal. The start script finds that out, because Java cannot test a single stream. */
public final class Terminal {
    private Terminal() {}

    /** Returns whether standard output is a terminal that can move its cursor. */
    public static boolean out() {
        return able("hearsay.terminal");
    }

    /** Returns whether standard error is such a terminal. */
    public static boolean err() {
        return able("hearsay.terminal.err");
    }

    private static boolean able(String property) {
        return Boolean.getBoolean(property) && !"dumb".equals(System.getenv("TERM"));
    }

    /** Returns whether to colour standard output. {@code NO_COLOR} turns colours off (no-color.org). */
    public static boolean colours() {
        String no = System.getenv("NO_COLOR");
        return out() && (no == null || no.isEmpty());
    }
}
