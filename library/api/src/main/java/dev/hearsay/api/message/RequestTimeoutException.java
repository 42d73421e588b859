package dev.hearsay.api.message;

/** No answer came in time. The handler may have run, unless {@link #mayHaveTakenEffect()} says otherwise. */
public final class RequestTimeoutException extends RequestException {
    private static final long serialVersionUID = 1;

    private final boolean unhandled;

    /** Creates a failure of a request that the named member may have handled. */
    public RequestTimeoutException(String member, String message) {
        this(member, message, true);
    }

    /** Creates a failure of a request to the named member. See {@link #mayHaveTakenEffect()}. */
    public RequestTimeoutException(String member, String message, boolean mayHaveRun) {
        super(member, message);
        this.unhandled = !mayHaveRun;
    }

    /** Returns false if a request to a key or an entity has found no holder in time, so that no handler has run. */
    @Override
    public boolean mayHaveTakenEffect() {
        return !unhandled;
    }
}
