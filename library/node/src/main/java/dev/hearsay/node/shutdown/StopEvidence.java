package dev.hearsay.node.shutdown;

import dev.hearsay.node.presence.Presence;
import java.util.Set;

/** What a stopping member knows at one moment. {@link Succession} decides from nothing else. */
record StopEvidence(Own own, Search search, Others others) {
    /** @param lostElsewhere whether another step has lost partition states or messages */
    record Own(boolean restarts, Data data, boolean lostElsewhere) {}

    /**
     * @param nanos the time since the handoff began, or since the last offer began or ended
     * @param joining whether a join may still bring a successor, or a member that needs the leave message
     * @param newCandidate whether a member has appeared or returned since the last offer began
     */
    record Search(Offer offer, long nanos, boolean joining, boolean seedsAsked, boolean newCandidate) {}

    /**
     * @param states those of the members that matter to shared state and may still run
     * @param absent whether such a member misses pings
     * @param current whether one does, some member may stay, and each that may has shown this member's data since its last change
     * @param missed whether this member may never have met its cluster, or its seeds lead to members that it has not joined
     * @param many whether so many members are unsuspected that an offer has enough to try
     */
    record Others(Set<Presence> states, boolean absent, boolean current, boolean missed, boolean many) {}

    /** The most valuable thing in the shared state that no successor has confirmed. */
    enum Data {
        NONE,
        /** Deletions, expired values, Hearsay's own records, or a state file that this process has only read. */
        TRACES,
        VALUES,
        UNCONFIRMED_WRITES
    }

    enum Offer {
        NOT_MADE,
        UNANSWERED,
        TRANSFERRING,
        ENDED
    }
}
