package dev.hearsay.node.state;

/** An export or import is refused for a reason that passes by itself. */
public final class BackupNotNow extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    /** Makes an exception with a message for people. */
    public BackupNotNow(String message) {
        super(message);
    }
}
