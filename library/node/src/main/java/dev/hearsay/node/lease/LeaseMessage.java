package dev.hearsay.node.lease;

import dev.hearsay.api.lease.Holder;
import dev.hearsay.node.state.transfer.StateFetches;
import dev.hearsay.node.state.transfer.StateFetches.Mark;
import java.util.List;

/** What members say about leases and claims. {@link LeaseCodec} has the bytes. */
sealed interface LeaseMessage {
    /** Returns the message without its {@link Mark}. */
    default LeaseMessage unmarked() {
        return this;
    }

    /** Returns whether the receiver answers at once, and by any link. */
    default boolean asks() {
        return switch (this) {
            case Propose _, Survey _, Fetch _ -> true;
            case Vote _, Release _, Freed _, Turn _, Report _, Settled _, Fetched _, OfClaims _ -> false;
            case Marked marked -> marked.unmarked().asks();
        };
    }

    /** A message about leases. These may be lost, late, repeated and out of order. */
    sealed interface OfLeases extends LeaseMessage {}

    /** A message about claims. These arrive in order, or their link fails. */
    sealed interface OfClaims extends LeaseMessage {}

    /** A voter's answer. The ordinal is on the wire. */
    enum Verdict {
        AGREED,
        /** Another member, or another request of the same one, holds the name. */
        HELD,
        /** Another attempt has the vote, and may still fail. In a report: the voter waits for rival voters. */
        CONTENDED,
        /** The voter has no room for more names. */
        FULL,
        /** For leases: the token is not above the floor, or is above the ceiling. */
        BAD_TOKEN,
        /** For leases: the voter has started less than a term ago, or another process may have its name. */
        STARTING,
        /** For leases: the voter names other voters, or abstains because other members do. */
        DISAGREES,
        /** For claims: the voter has heard that a third member holds the name. */
        HELD_ELSEWHERE
    }

    /**
     * Asks for a vote.
     *
     * @param renews whether the sender holds the lease, so that the token is not checked
     * @param voters the digest of the sender's voters
     * @param sent the sender's monotonic clock, which names the round
     * @param term how many nanoseconds the vote must last
     * @param place {@link Place#NONE} in a renewal
     */
    record Propose(boolean renews, int voters, String name, long attempt, long token, long sent, long term, Place place)
            implements OfLeases {
        /** Returns whether the sender asks again after a refusal. */
        boolean waits() {
            return !place.equals(Place.NONE);
        }
    }

    /**
     * A candidate's place among those that wait for a lease.
     *
     * @param ticket when its request was made, on the scale of the voters' ceilings
     * @param graceMillis how long the lease should be kept for it when its turn has come
     */
    record Place(long ticket, int graceMillis) {
        /** The ticket of a candidate that has not heard the voters yet. */
        static final long UNKNOWN = 0;

        /** The place of a request that does not wait. */
        static final Place NONE = new Place(UNKNOWN, 0);

        /** A guess at what a busy member needs beyond its round trips. */
        private static final long MIN_GRACE = 50 * Time.MILLISECOND;

        private static final long MAX_GRACE = Time.SECOND;

        static Place of(long ticket, long roundTripNanos) {
            return new Place(ticket, (int) (Math.min(MAX_GRACE, MIN_GRACE + 3 * roundTripNanos) / Time.MILLISECOND));
        }

        /** Returns how long a waiter gets that has asked for so much. */
        static long graceNanos(int graceMillis) {
            return Math.min(MAX_GRACE, graceMillis * Time.MILLISECOND);
        }
    }

    /**
     * Answers {@link Propose}.
     *
     * @param waitNanos how long the refusal will last; 0 if it may end at any moment
     */
    record Vote(long attempt, long sent, Verdict verdict, long waitNanos, Tokens tokens) implements OfLeases {}

    /** Gives back the votes of an attempt, which is never used again. */
    record Release(String name, long attempt) implements OfLeases {
        /** In place of an attempt: declines a {@link Turn}. */
        static final long DECLINES = 0;
    }

    /** Tells a refused candidate that the holder has released the lease. */
    record Freed(String name) implements OfLeases {}

    /** Tells a waiting candidate that the voter keeps a released lease for it, and which tokens it accepts now. */
    record Turn(String name, Tokens tokens) implements OfLeases {}

    /** Asks a voter for the holder of a lease, or of all leases if the name is empty. */
    record Survey(long id, int voters, String name) implements OfLeases {}

    /** Answers {@link Survey}. */
    record Report(long id, Verdict verdict, Tokens tokens, List<Holder> leases) implements OfLeases {}

    /** Asks for a vote for a claim. The token is the least that the sender will take. */
    record Ask(long attempt, long token, List<String> names) implements OfClaims {}

    /** Answers {@link Ask}. The token is above all that the voter has seen. */
    record Answer(long attempt, Verdict verdict, long token) implements OfClaims {}

    /** Says that the sender holds a claim. */
    record Held(long attempt, long token, int agreed, List<String> names) implements OfClaims {}

    /**
     * Says that the sender waits for a claim, until it drops the id.
     *
     * @param ticket above all tickets and tokens that the sender had seen when the request was made
     * @param graceMillis how long later waiters should leave the free names to it
     */
    record Want(long id, long ticket, int graceMillis, List<String> names) implements OfClaims {}

    /** Ends a claim, an attempt at one, or a {@link Want}. */
    record Drop(long attempt) implements OfClaims {}

    /** Replaces all that the receiver knows of the sender's claims and wishes. */
    record Sync(boolean wantsReply, List<Held> claims) implements OfClaims {}

    /** A message with its sender's mark behind it. */
    record Marked(LeaseMessage unmarked, Mark mark) implements LeaseMessage {
        static LeaseMessage of(LeaseMessage message, Mark mark) {
            return mark.equals(Mark.EMPTY) ? message : new Marked(message, mark);
        }
    }

    /** Brings the mark of a vote that had {@link Mark#PENDING}. Like the next two, it may be lost or out of order. */
    record Settled(long attempt) implements LeaseMessage {}

    record Fetch(StateFetches.Request request) implements LeaseMessage {}

    record Fetched(StateFetches.Reply reply) implements LeaseMessage {}
}
