package dev.hearsay.api.message;

/** A bound of {@link MessageConfig} was reached on either side. The handler has not run, so a retry is safe. */
public final class OverloadedException extends RequestException {
    private static final long serialVersionUID = 1;

    private final boolean partlyApplied;

    /** Creates a failure of a request to the named member. */
    public OverloadedException(String member, String message) {
        this(member, message, false);
    }

    /** Creates a failure that may concern only the last step of a call. */
    public OverloadedException(String member, String message, boolean partlyApplied) {
        super(member, message);
        this.partlyApplied = partlyApplied;
    }

    /** Returns true only for a call whose earlier steps have taken effect, such as a trainer's start. */
    @Override
    public boolean mayHaveTakenEffect() {
        return partlyApplied;
    }
}
