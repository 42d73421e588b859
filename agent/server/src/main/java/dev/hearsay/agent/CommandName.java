package dev.hearsay.agent;

/** How people call this program where it is installed, for texts that tell them to. */
public final class CommandName {
    private CommandName() {}

    /** The command: what the start script says, else that of a checkout. */
    public static String text() {
        return System.getProperty("hearsay.command", "./hearsay");
    }
}
