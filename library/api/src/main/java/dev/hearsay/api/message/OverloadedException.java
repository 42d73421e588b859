package dev.hearsay.api.message;

/** A bound of {@link MessageConfig} was reached on either side. The handler has not run, so a retry is safe. */
public final class OverloadedException extends RequestException {
    private static final long serialVersionUID = 1;

    /** Creates a failure of a request to the named member. */
    public OverloadedException(String member, String message) {
        super(member, message);
    }

    /** Returns false. */
    @Override
    public boolean mayHaveTakenEffect() {
        return false;
    }
}
