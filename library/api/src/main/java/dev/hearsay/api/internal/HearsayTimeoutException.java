package dev.hearsay.api.internal;

import java.util.concurrent.TimeoutException;

/** The {@link TimeoutException} of a failed call. */
public final class HearsayTimeoutException extends TimeoutException implements HasVerdict {
    private static final long serialVersionUID = 1;

    private final Verdict verdict;

    /** Makes a failure with a message for people. */
    public HearsayTimeoutException(Verdict verdict, String message) {
        super(message);
        this.verdict = verdict;
    }

    @Override
    public Verdict verdict() {
        return verdict;
    }
}
