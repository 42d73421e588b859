package dev.hearsay.api.message;

/** A request or message failed. The subclasses name the usual causes. */
public class RequestException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String member;

    /** Creates a failure of a request to the named member. */
    public RequestException(String member, String message) {
        // The stack would show only the node's loop.
        super(message, null, true, false);
        this.member = member;
    }

    /** Returns the name of the member that was asked. */
    public String member() {
        return member;
    }
}
