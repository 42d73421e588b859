package dev.hearsay.node.lease;

import java.util.Collection;

/** The tokens that a voter accepts for a new lease: those above the floor, up to the ceiling. */
record Tokens(long floor, long ceiling) {
    /** Below every floor. A proposal with it learns the voters' tokens, and takes no vote. */
    static final long PROBE = 1;

    boolean accepts(long token) {
        return token > floor && token <= ceiling;
    }

    /**
     * Returns the token that the most voters accept. It lies just above a floor, so that tokens stay as far below the
     * wall clocks as they can. One voter with a wrong clock is outvoted.
     */
    static long choose(Collection<Tokens> voters) {
        long best = PROBE;
        long bestVotes = 0;
        for (Tokens each : voters) {
            long token = each.floor + 1;
            long votes = voters.stream().filter(voter -> voter.accepts(token)).count();
            if (votes > bestVotes || (votes == bestVotes && token > best)) {
                best = token;
                bestVotes = votes;
            }
        }
        return best;
    }
}
