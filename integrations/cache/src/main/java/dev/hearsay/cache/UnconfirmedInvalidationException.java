package dev.hearsay.cache;

import dev.hearsay.api.HearsayFailure;
import java.util.List;

/** Some live instances have not confirmed invalidations. These are applied here, and the staleness bound still holds. */
public final class UnconfirmedInvalidationException extends RuntimeException implements HearsayFailure {
    private static final long serialVersionUID = 1L;

    private final String[] members;
    private final boolean retryMayHelp;

    UnconfirmedInvalidationException(List<String> members, String reason, boolean retryMayHelp) {
        super("invalidations were applied here, but not confirmed" + (members.isEmpty() ? "" : " by " + members) + ": "
                + reason);
        this.members = members.toArray(String[]::new);
        this.retryMayHelp = retryMayHelp;
    }

    /** Returns the sorted names of the members that have not confirmed; none if this one is not ready. Immutable. */
    public List<String> members() {
        return List.of(members);
    }

    /** Returns true. */
    @Override
    public boolean mayHaveTakenEffect() {
        return true;
    }

    /** Returns false if this member is closed, or an instance cannot confirm at all. */
    @Override
    public boolean retryMayHelp() {
        return retryMayHelp;
    }
}
