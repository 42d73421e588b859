package dev.hearsay.core.state.spread;

import dev.hearsay.core.dissemination.TokenBucket;

/**
 * Decides how soon a round may follow the last. Single writes are passed on at once. But a steady flow of news must not
 * cost several packets for each piece, so news then gathers for a longer pause.
 *
 * <p>The flow is steady when news has come more than {@value #ARRIVALS_PER_SECOND} times a second for a while. What comes
 * within one short pause counts as one arrival, so a batch of writes is as quick as a single write.
 */
final class RoundPace {
    private static final int ARRIVALS_PER_SECOND = 16;

    /** Other members' new entries make a heavy flow once they are half a second ahead of this rate, which is about gossip's packets. */
    private static final int HEAVY_PER_SECOND = 100;

    /** How long a flow stays heavy. A member that has fallen behind hears less than is written. */
    private static final long HEAVY_NANOS = 10_000_000_000L;

    /** What a round is for, which decides how long it gathers news in a steady flow. */
    enum Round {
        /** It has this node's new write, or fills a packet anyway. */
        URGENT(1),
        /** It announces what all should have by mail, so it rarely prompts a request. */
        REPAIR(6),
        /** Most of its packets prompt a request and an answer. At this pace, a member sends under 100 packets a second. */
        GOSSIP(14);

        /** In short pauses. */
        private final int steadyPause;

        Round(int steadyPause) {
            this.steadyPause = steadyPause;
        }
    }

    private final TokenBucket arrivals = new TokenBucket(ARRIVALS_PER_SECOND);
    private final TokenBucket entries = new TokenBucket(HEAVY_PER_SECOND);
    private final long shortPause;

    private boolean wasHeavy;
    private long heavyAt;

    private boolean hadArrival;
    private long lastArrival;
    private boolean steady;

    private boolean hadRound;
    private long lastRound;

    RoundPace(long roundNanos) {
        this.shortPause = roundNanos;
    }

    /** Notes that another member has brought a new entry. */
    void onNews(long now) {
        if (!entries.halfFull(now)) {
            wasHeavy = true;
            heavyAt = now;
        }
        entries.drain(1);
        if (!hadArrival || now - lastArrival >= shortPause) {
            hadArrival = true;
            lastArrival = now;
            steady = !arrivals.covers(1, now) || isSteady(now);
            arrivals.drain(1);
        }
    }

    /** A steady flow begins when the bucket is empty, and ends when it is half full again. */
    private boolean isSteady(long now) {
        return steady && !arrivals.halfFull(now);
    }

    /** Returns whether other members write so much that their mail would take more packets than gossip. */
    boolean isHeavy(long now) {
        return wasHeavy && now - heavyAt < HEAVY_NANOS;
    }

    void onRound(long now) {
        hadRound = true;
        lastRound = now;
    }

    /** Returns whether the short pause after the last round is over. */
    boolean isRested(long now) {
        return !hadRound || now - lastRound > shortPause;
    }

    /** Returns the nanoseconds until such a round may begin; 0 if it may now. */
    long until(Round round, long now) {
        long pause = isSteady(now) ? round.steadyPause * shortPause : shortPause;
        return hadRound ? Math.max(0, pause - (now - lastRound)) : 0;
    }
}
