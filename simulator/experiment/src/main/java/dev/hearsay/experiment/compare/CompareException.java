package dev.hearsay.experiment.compare;

/** Two results cannot be compared. The message tells the user what is wrong, and where. */
public final class CompareException extends Exception {
    private static final long serialVersionUID = 1L;

    public CompareException(String message) {
        super(message);
    }
}
