package dev.hearsay.api.message;

/** The member has no handler for the name. */
public final class NoHandlerException extends RequestException {
    private static final long serialVersionUID = 1;

    /** Creates a failure of a request to the named member. */
    public NoHandlerException(String member, String message) {
        super(member, message);
    }

    /** Returns false. */
    @Override
    public boolean mayHaveTakenEffect() {
        return false;
    }

    /** Returns true: a member that starts may not have registered its handler yet. */
    @Override
    public boolean retryMayHelp() {
        return true;
    }
}
