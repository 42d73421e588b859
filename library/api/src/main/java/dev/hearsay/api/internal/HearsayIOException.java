package dev.hearsay.api.internal;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The {@link IOException} of a failed call. */
public final class HearsayIOException extends IOException implements HasVerdict {
    private static final long serialVersionUID = 1;

    private final Verdict verdict;

    /** Makes a failure with a message for people. */
    public HearsayIOException(Verdict verdict, String message) {
        super(message);
        this.verdict = verdict;
    }

    /** Makes a failure with a message for people, and its cause. */
    public HearsayIOException(Verdict verdict, @Nullable String message, @Nullable Throwable cause) {
        super(message, cause);
        this.verdict = verdict;
    }

    @Override
    public Verdict verdict() {
        return verdict;
    }
}
