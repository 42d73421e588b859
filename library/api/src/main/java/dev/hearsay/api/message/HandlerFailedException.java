package dev.hearsay.api.message;

/** The member's handler or its codec threw. The message has the class and text of that exception. See also {@link RefusedException}. */
public class HandlerFailedException extends RequestException {
    private static final long serialVersionUID = 1;

    /** Creates a failure of a request to the named member. */
    public HandlerFailedException(String member, String message) {
        super(member, message);
    }

    /** Returns false: only the application knows whether its handler would answer differently. */
    @Override
    public boolean retryMayHelp() {
        return false;
    }
}
