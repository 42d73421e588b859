package dev.hearsay.api.message;

/** The member is unknown, leaving or gone, or the connection to it failed. The handler may have run if it was {@link #sent()}. */
public final class MemberUnreachableException extends RequestException {
    private static final long serialVersionUID = 1;

    private final boolean unsent;

    /** Creates a failure of a request that may have reached the named member. */
    public MemberUnreachableException(String member, String message) {
        this(member, message, true);
    }

    /** Creates a failure of a request to the named member. See {@link #sent()}. */
    public MemberUnreachableException(String member, String message, boolean sent) {
        super(member, message);
        this.unsent = !sent;
    }

    /** Returns false if the request never left this member, or a leaving member refused it. No handler has run then, so it is safe to repeat. */
    public boolean sent() {
        return !unsent;
    }

    /** Returns {@link #sent()}. */
    @Override
    public boolean mayHaveTakenEffect() {
        return sent();
    }
}
