package dev.hearsay.api;

/**
 * Thrown when a {@linkplain State#confirmedBy(int) confirmed write} was applied at this member, but too few other
 * members have confirmed it. The write is not undone, and spreads like any other. Repeating it asks for the
 * confirmations again, but a counter then counts twice: add 0 instead.
 */
public final class UnconfirmedWriteException extends RuntimeException implements HearsayFailure {
    private static final long serialVersionUID = 1L;

    /** Creates the exception. Its message is "applied here, not confirmed: " and the reason. */
    public UnconfirmedWriteException(String reason) {
        super("applied here, not confirmed: " + reason);
    }

    /** Returns true. */
    @Override
    public boolean mayHaveTakenEffect() {
        return true;
    }

    /** Returns true. */
    @Override
    public boolean retryMayHelp() {
        return true;
    }
}
