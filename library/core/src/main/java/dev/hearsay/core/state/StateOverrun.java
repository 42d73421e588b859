package dev.hearsay.core.state;

/**
 * A write was refused because this member has written faster than it can send. Nothing has changed, and the caller may
 * try again later.
 */
public final class StateOverrun extends IllegalStateException {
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
