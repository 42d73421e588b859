package dev.hearsay.api;

import java.io.IOException;

/** An import is refused because its input is cut off, damaged, of a later format, or no backup at all. Nothing has changed. */
public final class InvalidBackup extends IOException {
    private static final long serialVersionUID = 1L;

    /** Makes an exception with a message for people. */
    public InvalidBackup(String message) {
        super(message);
    }
}
