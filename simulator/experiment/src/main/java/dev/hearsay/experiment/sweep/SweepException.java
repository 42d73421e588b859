package dev.hearsay.experiment.sweep;

/** A sweep cannot be created or resumed. The message tells the user what is wrong, and where. */
public final class SweepException extends Exception {
    private static final long serialVersionUID = 1L;

    public SweepException(String message) {
        super(message);
    }
}
