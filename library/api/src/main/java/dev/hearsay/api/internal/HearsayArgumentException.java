package dev.hearsay.api.internal;

import org.jspecify.annotations.Nullable;

/** The {@link IllegalArgumentException} of a failed call. */
public final class HearsayArgumentException extends IllegalArgumentException implements HasVerdict {
    private static final long serialVersionUID = 1;

    private final Verdict verdict;

    /** Makes a failure with a message for people. */
    public HearsayArgumentException(Verdict verdict, String message) {
        super(message);
        this.verdict = verdict;
    }

    /** Makes a failure with a message for people, and its cause. */
    public HearsayArgumentException(Verdict verdict, @Nullable String message, @Nullable Throwable cause) {
        super(message, cause);
        this.verdict = verdict;
    }

    @Override
    public Verdict verdict() {
        return verdict;
    }
}
