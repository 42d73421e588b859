package dev.hearsay.api.internal;

import org.jspecify.annotations.Nullable;

/** The {@link IllegalStateException} of a failed call. */
public class HearsayStateException extends IllegalStateException implements HasVerdict {
    private static final long serialVersionUID = 1;

    private final Verdict verdict;

    /** Makes a failure with a message for people. */
    public HearsayStateException(Verdict verdict, String message) {
        super(message);
        this.verdict = verdict;
    }

    /** Makes a failure with a message for people, and its cause. */
    public HearsayStateException(Verdict verdict, @Nullable String message, @Nullable Throwable cause) {
        super(message, cause);
        this.verdict = verdict;
    }

    @Override
    public final Verdict verdict() {
        return verdict;
    }
}
