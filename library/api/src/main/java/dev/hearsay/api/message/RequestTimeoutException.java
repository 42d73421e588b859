package dev.hearsay.api.message;

/** No answer came in time. The handler may have run. */
public final class RequestTimeoutException extends RequestException {
    private static final long serialVersionUID = 1;

    /** Creates a failure of a request to the named member. */
    public RequestTimeoutException(String member, String message) {
        super(member, message);
    }
}
