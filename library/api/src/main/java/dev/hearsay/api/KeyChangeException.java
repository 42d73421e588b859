package dev.hearsay.api;

/** A change of {@link Keys} has not reached every member. Repeat it before the next step, or members are locked out. */
public final class KeyChangeException extends RuntimeException implements HearsayFailure {
    private static final long serialVersionUID = 1L;

    private final transient KeyResult result;
    private final boolean retryMayHelp;

    /** Creates the exception of a result that is not {@linkplain KeyResult#successful successful}. */
    public KeyChangeException(KeyResult result) {
        super(result.error() + ": " + result.messages());
        this.result = result;
        this.retryMayHelp = result.errors() == 0;
    }

    /** Returns what each member has answered. It does not survive serialization. */
    public KeyResult result() {
        return result;
    }

    /** Returns true: even a member that reports an error may have changed its keys, and failed to save them. */
    @Override
    public boolean mayHaveTakenEffect() {
        return true;
    }

    /** Returns whether members only did not respond, and none has refused. */
    @Override
    public boolean retryMayHelp() {
        return retryMayHelp;
    }
}
