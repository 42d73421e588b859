package dev.hearsay.api.message;

/** The member cannot take requests: it runs Serf, memberlist or an earlier Hearsay. Nothing was sent. */
public final class UnsupportedMemberException extends RequestException {
    private static final long serialVersionUID = 1;

    /** Creates a failure of a request to the named member. */
    public UnsupportedMemberException(String member, String message) {
        super(member, message);
    }

    /** Returns false. */
    @Override
    public boolean mayHaveTakenEffect() {
        return false;
    }

    /** Returns false. */
    @Override
    public boolean retryMayHelp() {
        return false;
    }
}
