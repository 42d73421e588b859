package dev.hearsay.core.state;

/**
 * A write was refused because this member has written faster than it can send. The caller may try again
 * later. Nothing has changed, except that a bulk write may have been applied in part.
 */
public class StateOverrun extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    private final long retryAfterMillis;

    public StateOverrun(String message, long retryAfterMillis) {
        super(message);
        this.retryAfterMillis = retryAfterMillis;
    }

    /** Returns an estimate of the milliseconds until there is room again. */
    public long retryAfterMillis() {
        return retryAfterMillis;
    }
}
