package dev.hearsay.api;

/**
 * The member refuses a write because too many wait for its disk. The write may be tried again after a moment.
 */
public final class StoreOverrun extends IllegalStateException implements HearsayFailure {
    private static final long serialVersionUID = 1L;

    private final boolean partlyApplied;

    /** Makes an exception with a message for people. */
    public StoreOverrun(String message) {
        this(message, false);
    }

    /** Makes a refusal that may concern only the rest of a bulk write. */
    public StoreOverrun(String message, boolean partlyApplied) {
        super(message);
        this.partlyApplied = partlyApplied;
    }

    /** Returns true only for a bulk write, of which a part has been applied. */
    @Override
    public boolean mayHaveTakenEffect() {
        return partlyApplied;
    }

    /** Returns true. */
    @Override
    public boolean retryMayHelp() {
        return true;
    }
}
