package dev.hearsay.core;

/** A command is refused because a bounded table is full. Nothing has changed, and there may be room later. */
public final class NoRoom extends IllegalStateException {
    private static final long serialVersionUID = 1;

    /** Makes a refusal with a message for people. */
    public NoRoom(String message) {
        super(message);
    }
}
