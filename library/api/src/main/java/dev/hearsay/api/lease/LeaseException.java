package dev.hearsay.api.lease;

import dev.hearsay.api.HearsayFailure;

/** A lease or claim could not be decided, or a limit was reached. The message says why. */
public final class LeaseException extends RuntimeException implements HearsayFailure {
    private static final long serialVersionUID = 1;

    /** Creates a failure without a stack, which would show only the member's loop. */
    public LeaseException(String message) {
        super(message, null, true, false);
    }

    /** Returns false: the caller holds nothing. */
    @Override
    public boolean mayHaveTakenEffect() {
        return false;
    }

    /** Returns true. */
    @Override
    public boolean retryMayHelp() {
        return true;
    }
}
