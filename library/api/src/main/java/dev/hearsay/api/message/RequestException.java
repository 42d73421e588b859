package dev.hearsay.api.message;

import dev.hearsay.api.HearsayFailure;

/** A request or message failed. The subclasses name the usual causes. */
public class RequestException extends RuntimeException implements HearsayFailure {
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

    /** Returns whether the handler may have run: true, unless a subclass says otherwise. */
    @Override
    public boolean mayHaveTakenEffect() {
        return true;
    }

    /** Returns true, unless a subclass says otherwise. */
    @Override
    public boolean retryMayHelp() {
        return true;
    }
}
