package dev.hearsay.api.internal;

import dev.hearsay.core.state.StateOverrun;

/** The {@link StateOverrun} of a failed call. */
public final class HearsayOverrunException extends StateOverrun implements HasVerdict {
    private static final long serialVersionUID = 1;

    private final Verdict verdict;

    /** Makes a failure with a message for people. */
    public HearsayOverrunException(Verdict verdict, String message, long retryAfterMillis) {
        super(message, retryAfterMillis);
        this.verdict = verdict;
    }

    @Override
    public Verdict verdict() {
        return verdict;
    }
}
