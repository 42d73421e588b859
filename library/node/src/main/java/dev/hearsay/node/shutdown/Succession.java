package dev.hearsay.node.shutdown;

import dev.hearsay.node.shutdown.StopEvidence.Data;
import dev.hearsay.node.shutdown.StopEvidence.Offer;
import dev.hearsay.node.shutdown.StopEvidence.Own;
import dev.hearsay.node.shutdown.StopEvidence.Search;

/**
 * What a stopping member does next about its data, as a pure function of the {@link StopEvidence}.
 *
 * <p>Another member counts as stopped only on evidence: that member has said so, or its process has ended. A silent
 * member may be hung or cut off, so if that member may lack something, the handoff waits for it until the deadline, and
 * then reports a loss. A state file changes nothing: the member cannot know whether its file will ever be opened again.
 */
enum Succession {
    /** The core offers the state to the members that it lists. */
    OFFER,
    WAIT,
    /** Waits, asks the seeds for further members, and dials the listed ones. */
    SEARCH,
    /** Waits, tells the others of this stop, and dials them. They may be stopping too, and their signals may be late. */
    ANNOUNCE,
    DONE,
    /** The data ends with the cluster, which is no loss. */
    LAST_MEMBER,
    LOST;

    /** How long a new member waits for its join. A silent seed takes 10 s, but a failing seed source never answers. */
    private static final long JOIN_NANOS = 15_000_000_000L;

    /** How long a member without data waits for a seed's reply, to learn who must get its leave message. A guess. */
    private static final long REPLY_NANOS = 1_000_000_000;

    /** How long the core tries before the search begins: many round trips on a LAN. */
    private static final long SEARCH_AFTER_NANOS = 50_000_000;

    /** How long others have to say that they are stopping too. */
    static final long NOTICE_NANOS = 1_000_000_000;

    private static boolean hasNothingToLose(StopEvidence known) {
        return known.own().data() == Data.NONE && !known.own().lostElsewhere();
    }

    static Succession of(StopEvidence known) {
        Search search = known.search();
        boolean hasData = known.own().data() != Data.NONE;
        return switch (search.offer()) {
            case NOT_MADE -> search.joining() && search.nanos() < (hasData ? JOIN_NANOS : REPLY_NANOS) ? WAIT : OFFER;
            case TRANSFERRING -> WAIT;
            // Among many, an answer is late because members are busy, and a search would add to that.
            case UNANSWERED ->
                search.nanos() < SEARCH_AFTER_NANOS || known.others().many() ? WAIT : SEARCH;
            case ENDED -> hasData ? afterFailedOffer(known) : conclude(known);
        };
    }

    private static Succession afterFailedOffer(StopEvidence known) {
        if (known.search().newCandidate()) {
            return OFFER;
        }
        boolean awaitsAbsentee = leavesStateBehind(known)
                && known.others().absent()
                && (!known.others().current() || known.own().lostElsewhere());
        return awaitsAbsentee || !known.search().seedsAsked() ? SEARCH : conclude(known);
    }

    private static Succession conclude(StopEvidence known) {
        return hasNothingToLose(known)
                        || othersHaveStopped(known)
                        || known.search().nanos() >= NOTICE_NANOS
                ? atEnd(known)
                : ANNOUNCE;
    }

    /** Returns the outcome if the member stops at this moment: {@link #DONE}, {@link #LAST_MEMBER} or {@link #LOST}. */
    static Succession atEnd(StopEvidence known) {
        if (othersHaveStopped(known) && !known.others().missed()) {
            return LAST_MEMBER;
        }
        return known.own().lostElsewhere()
                        || (leavesStateBehind(known) && !known.others().current())
                ? LOST
                : DONE;
    }

    /** Values of others count after a failed offer, because the members that confirmed those values may be gone. */
    static boolean leavesStateBehind(StopEvidence known) {
        Data data = known.own().data();
        return data == Data.UNCONFIRMED_WRITES
                || (data == Data.VALUES && known.search().offer() != Offer.NOT_MADE);
    }

    private static boolean othersHaveStopped(StopEvidence known) {
        Own own = known.own();
        return known.others().states().stream().allMatch(state -> switch (state) {
            case RUNNING, SILENT -> false;
            // A member in its drain period accepts shared state, and so does not excuse a failed handoff.
            case STOPPING -> own.data() == Data.NONE;
            // Agents announce a restart at any SIGTERM, also when their whole cluster is stopped.
            case RESTARTING -> own.restarts() && own.data() != Data.UNCONFIRMED_WRITES;
            case ENDED -> true;
        });
    }

    boolean isOutcome() {
        return this == DONE || this == LAST_MEMBER || this == LOST;
    }
}
