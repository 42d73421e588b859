package dev.hearsay.api.lease;

import dev.hearsay.api.HearsayFailure;

/** A lease or claim could not be decided or was lost, or a limit was reached. The message says why. */
public final class LeaseException extends RuntimeException implements HearsayFailure {
    private static final long serialVersionUID = 1;

    private final boolean mayHaveTakenEffect;
    private final boolean retryMayHelp;

    /** Creates the failure of a call that has changed nothing, and may succeed later. */
    public LeaseException(String message) {
        this(message, false, true);
    }

    /** Creates a failure without a stack, which would show only the member's event loop. */
    public LeaseException(String message, boolean mayHaveTakenEffect, boolean retryMayHelp) {
        super(message, null, true, false);
        this.mayHaveTakenEffect = mayHaveTakenEffect;
        this.retryMayHelp = retryMayHelp;
    }

    /** Returns true if {@link Cooldowns#start} has written its cooldown, and from {@link Grant#close}. The caller never holds a lease or claim. */
    @Override
    public boolean mayHaveTakenEffect() {
        return mayHaveTakenEffect;
    }

    /** Returns true, unless a lock was lost, or this member is stopping or lacks the shared state that cooldowns need. */
    @Override
    public boolean retryMayHelp() {
        return retryMayHelp;
    }
}
