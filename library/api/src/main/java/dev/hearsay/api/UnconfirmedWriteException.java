package dev.hearsay.api;

/**
 * Thrown when a write to the {@link State} was applied at this member, but too few other members have confirmed it.
 * The write is not undone, and spreads as soon as they can be reached. It is lost if this member is killed before that,
 * and has no state file.
 */
public final class UnconfirmedWriteException extends RuntimeException implements HearsayFailure {
    private static final long serialVersionUID = 1L;

    /** The answer of {@link #retryMayHelp}. */
    private final boolean retryMayHelp;

    /** Creates the exception of a write that has asked for its confirmations. */
    public UnconfirmedWriteException(String reason) {
        this(reason, true);
    }

    /** Creates the exception. Its message is "applied here, not confirmed: " and the reason. */
    public UnconfirmedWriteException(String reason, boolean retryMayHelp) {
        // The stack would be the event loop's, and a member that is cut off makes very many of these.
        super("applied here, not confirmed: " + reason, null, true, false);
        this.retryMayHelp = retryMayHelp;
    }

    /** Returns true. */
    @Override
    public boolean mayHaveTakenEffect() {
        return true;
    }

    /**
     * Returns false for an ordinary write, which needs no repetition. Returns true after {@link State#confirmedBy(int)} or
     * {@link State#confirmedByAll()}, where a repetition asks for the confirmations again. A counter then counts twice: add 0 instead.
     */
    @Override
    public boolean retryMayHelp() {
        return retryMayHelp;
    }
}
