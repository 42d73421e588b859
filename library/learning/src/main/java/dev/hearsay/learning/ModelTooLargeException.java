package dev.hearsay.learning;

/** A model is longer than its reader's limit. The message has both sizes, and the first tensor that does not fit. */
public final class ModelTooLargeException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    ModelTooLargeException(String message) {
        super(message);
    }
}
