package dev.hearsay.sim;

/**
 * Thrown when an invariant breaks or an awaited condition does not come true. The message says how to repeat the run.
 */
public final class InvariantViolation extends AssertionError {
    private static final long serialVersionUID = 1;

    InvariantViolation(String message) {
        super(message);
    }
}
