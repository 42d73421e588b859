package dev.hearsay.api.internal;

import dev.hearsay.api.HearsayFailure;

/** The two answers of a {@link HearsayFailure}. */
public enum Verdict {
    /** Nothing has changed, and a retry fails too: the member is closed, or the payload is too long. */
    REFUSED(false, false),
    /** Nothing has changed, and the cause can pass: a queue is full. */
    NOT_NOW(false, true),
    /** The call may have taken effect, and the cause can pass: a timeout. */
    UNCONFIRMED(true, true),
    /** The call may have taken effect, and a retry fails too: the member has closed in the middle of it. */
    ABANDONED(true, false);

    public final boolean mayHaveTakenEffect;
    public final boolean retryMayHelp;

    Verdict(boolean mayHaveTakenEffect, boolean retryMayHelp) {
        this.mayHaveTakenEffect = mayHaveTakenEffect;
        this.retryMayHelp = retryMayHelp;
    }

    /** Returns the verdict that gives these answers. */
    public static Verdict of(boolean mayHaveTakenEffect, boolean retryMayHelp) {
        if (mayHaveTakenEffect) {
            return retryMayHelp ? UNCONFIRMED : ABANDONED;
        }
        return retryMayHelp ? NOT_NOW : REFUSED;
    }
}
