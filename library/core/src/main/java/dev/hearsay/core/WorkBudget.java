package dev.hearsay.core;

/**
 * The one budget for a node's optional work. Late answers make a node probe, compare and forward more. If the node is late
 * itself, that makes it later still, and overload feeds itself. So the budget shrinks with the node's own lag, until little is
 * left but SWIM's fixed work. Accusations, refutations, renewals, votes, confirmations, handoffs and anti-entropy never ask here.
 *
 * <p>The unit is about one packet and its answer. A second with lag divides the allowance by 4, 16 or 64, according to the table
 * in {@link LocalHealth}. A second without lag doubles it. So one pause costs little, and lasting lag leaves two units a second.
 *
 * <p>A kind of work may go on while it has spent less than is left, so no kind takes more than half (Choudhury and Hahne's
 * dynamic thresholds). A kind that owes nothing may always go once, and pays that off in the next seconds. That is the floor.
 * Whole seconds in which the node did not get to run pay nothing, so the floor follows even a lag of many seconds.
 */
public final class WorkBudget {
    /** The kinds of optional work, each with its cost. */
    public enum Work {
        /** One member of a burst or a roll call. */
        EXTRA_PROBE(2),
        /** The helpers and the stream of a probe. */
        HELPERS(8),
        /** A second opinion, a reminder, or the probe of a member that another's list has as suspect or dead. */
        CHECK_OF_SUSPECT(4),
        /** A comparison of member lists ahead of the periodic one: two streams, and a scan of the list at each end. */
        COMPARISON(48),
        /** A round of gossip ahead of the tick. */
        FORWARDING(3),
        /** One relay that is asked for a tunnel, by a member that has found one before. */
        TUNNEL(2),
        /** The same by any other member. It takes up to two new links, and overload is a likelier cause than a cut. */
        FIRST_TUNNEL(16),
        /** The ping of a link that only waits for replies. */
        PING(2),
        /** A seed's mail about a newcomer. */
        INTRODUCTION(16),
        /** A join through a further seed while another is under way or has succeeded, or through a stranger. */
        EXTRA_JOIN(16),
        /** A starting member's first question to another while a few are open, or its next one after a failure. */
        QUESTION(16);

        private final int cost;

        Work(int cost) {
            this.cost = cost;
        }
    }

    /** A node without lag may spend 2 to this power in a second. Forwarding in a LAN takes at most a quarter of it. */
    private static final int FULL = 11;

    /** The same for the lowest allowance, which pays for the dearest work in 24 s. */
    private static final int LEAST = 1;

    private static final long SECOND = 1_000_000_000L;
    private static final Work[] KINDS = Work.values();

    private final int[] owed = new int[KINDS.length];
    private int halvings;
    private long second = Long.MIN_VALUE;
    private int worstSeverity;

    /** Returns whether the work may be done now, and charges for it if so. */
    public boolean allows(Work work, long now) {
        boolean allowed = wouldAllow(work, now);
        owed[work.ordinal()] += allowed ? work.cost : 0;
        return allowed;
    }

    /** Returns the same without a charge. */
    boolean wouldAllow(Work work, long now) {
        advance(now);
        int left = allowance();
        for (int each : owed) {
            left -= each;
        }
        int own = owed[work.ordinal()];
        return own == 0 || own < left;
    }

    /** Takes a measurement of severity 1 to 3. Only the worst of each second counts. */
    void onLag(int severity, long lagNanos, long now) {
        second = Math.max(second, Math.min(second + lagNanos / SECOND, Math.floorDiv(now, SECOND) - 1));
        advance(now);
        if (severity > worstSeverity) {
            halvings = Math.min(FULL - LEAST, halvings + 2 * (severity - worstSeverity));
            worstSeverity = severity;
        }
    }

    private int allowance() {
        return 1 << (FULL - halvings);
    }

    private void advance(long now) {
        long current = Math.floorDiv(now, SECOND);
        // Nothing is left to change after a few seconds, however many have passed.
        for (long next = Math.max(second, current - 2 * FULL); next < current; next++) {
            for (Work work : KINDS) {
                owed[work.ordinal()] = Math.max(0, Math.min(work.cost, owed[work.ordinal()] - allowance()));
            }
            halvings = Math.max(0, worstSeverity > 0 ? halvings : halvings - 1);
            worstSeverity = 0;
        }
        second = current;
    }
}
