package dev.hearsay.learning;

import dev.hearsay.api.HearsayFailure;

/** A model is longer than its reader's limit. The message has both sizes, and the first tensor that does not fit. */
public final class ModelTooLargeException extends IllegalArgumentException implements HearsayFailure {
    private static final long serialVersionUID = 1;

    ModelTooLargeException(String message) {
        super(message);
    }

    /** Returns false. */
    @Override
    public boolean mayHaveTakenEffect() {
        return false;
    }

    /** Returns false. */
    @Override
    public boolean retryMayHelp() {
        return false;
    }
}
