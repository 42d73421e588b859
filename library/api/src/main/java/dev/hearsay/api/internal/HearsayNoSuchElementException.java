package dev.hearsay.api.internal;

import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/** The {@link NoSuchElementException} of a failed call. */
public final class HearsayNoSuchElementException extends NoSuchElementException implements HasVerdict {
    private static final long serialVersionUID = 1;

    private final Verdict verdict;

    /** Makes a failure with a message for people. */
    public HearsayNoSuchElementException(Verdict verdict, @Nullable String message) {
        super(message);
        this.verdict = verdict;
    }

    @Override
    public Verdict verdict() {
        return verdict;
    }
}
