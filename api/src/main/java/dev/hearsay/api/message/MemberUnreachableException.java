package dev.hearsay.api.message;

/** The member is unknown or gone, or the connection to it failed. The handler may have run. */
public final class MemberUnreachableException extends RequestException {
    private static final long serialVersionUID = 1;

    /** Creates a failure of a request to the named member. */
    public MemberUnreachableException(String member, String message) {
        super(member, message);
    }
}
