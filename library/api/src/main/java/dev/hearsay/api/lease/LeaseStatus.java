package dev.hearsay.api.lease;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What the voters have answered to {@link Leases#status}.
 *
 * @param voters by name; immutable
 * @param leases the held leases, by name; immutable. It may be incomplete if there is a problem
 * @param problem why no lease can be granted at present, as a sentence for people
 */
public record LeaseStatus(List<Voter> voters, List<Holder> leases, Optional<String> problem) {
    /**
     * A voter as the asking member sees it.
     *
     * @param name of the member
     * @param state whether it votes
     */
    public record Voter(String name, State state) {}

    /** Whether a voter votes, or why it does not. */
    public enum State {
        /** It votes. */
        READY,
        /** It has started less than the maximum term ago. */
        STARTING,
        /** It does not answer, is unknown, or runs a release without leases. */
        UNREACHABLE,
        /** It names other voters, or abstains because other members do. */
        DISAGREES,
        /** Its wall clock is or was far from the others', so it renews leases but agrees to no new one. */
        CLOCK_SKEW;

        private final String text = name().toLowerCase(Locale.ROOT).replace('_', '-');

        /** Returns the lower-case word for the state. */
        public String text() {
            return text;
        }
    }
}
