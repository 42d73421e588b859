package dev.hearsay.api;

import java.io.IOException;

/** An import is refused because its input is cut off, damaged, of a later format, or no backup at all. Nothing has changed. */
public final class InvalidBackup extends IOException implements HearsayFailure {
    private static final long serialVersionUID = 1L;

    /** Makes an exception with a message for people. */
    public InvalidBackup(String message) {
        super(message);
    }

    /** Returns false. */
    @Override
    public boolean mayHaveTakenEffect() {
        return false;
    }

    /** Returns false. */
    @Override
    public boolean retryMayHelp() {
        return false;
    }
}
