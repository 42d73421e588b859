package dev.hearsay;

import dev.hearsay.api.HearsayFailure;
import org.jspecify.annotations.Nullable;

/** A member could not be started. The message is one line for people and says what to change. */
public final class HearsayException extends RuntimeException implements HearsayFailure {
    private static final long serialVersionUID = 1L;

    private final boolean retryMayHelp;

    /** Makes an exception with a one-line message, for a cause that does not pass by itself. */
    public HearsayException(String message, @Nullable Throwable cause) {
        this(message, cause, false);
    }

    /** Makes an exception with a one-line message. */
    public HearsayException(String message, @Nullable Throwable cause, boolean retryMayHelp) {
        super(message, cause);
        this.retryMayHelp = retryMayHelp;
    }

    /** Returns false: no member runs, and its ports and files are free. */
    @Override
    public boolean mayHaveTakenEffect() {
        return false;
    }

    /** Returns true if the member was not ready in time, or could not get its address, its port or the lock on a file. */
    @Override
    public boolean retryMayHelp() {
        return retryMayHelp;
    }
}
