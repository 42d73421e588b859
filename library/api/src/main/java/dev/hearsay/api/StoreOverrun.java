package dev.hearsay.api;

/**
 * The member refuses a write because too many wait for its disk. Nothing has changed, and the write may be tried again
 * after a moment.
 */
public final class StoreOverrun extends IllegalStateException implements HearsayFailure {
    private static final long serialVersionUID = 1L;

    /** Makes an exception with a message for people. */
    public StoreOverrun(String message) {
        super(message);
    }

    /** Returns false. */
    @Override
    public boolean mayHaveTakenEffect() {
        return false;
    }

    /** Returns true. */
    @Override
    public boolean retryMayHelp() {
        return true;
    }
}
