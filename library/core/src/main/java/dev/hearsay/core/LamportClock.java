package dev.hearsay.core;

import dev.hearsay.core.Counters.Counter;

/**
 * A Lamport clock that cannot be exhausted. It runs ahead of every time that it hears, so a single message with the
 * highest time would leave no later one for anybody. The clock therefore rejects times that are too far ahead.
 */
public final class LamportClock {
    /**
     * How far ahead a time may be. A cluster never counts this far, and it would take 2^30 such jumps to reach
     * {@link #MAX_TIME}.
     */
    public static final long MAX_AHEAD = 1L << 32;

    /**
     * The highest time that is accepted. It is the only limit for the first time heard, which has nothing to be
     * compared with.
     */
    public static final long MAX_TIME = 1L << 62;

    private final Counters counters;
    private long time = 1;
    private boolean met;
    private long newsFrom;

    /** Creates a clock that starts at 1 and counts the times that it rejects. */
    public LamportClock(Counters counters) {
        this.counters = counters;
    }

    /** Returns the time of the next message. */
    public long time() {
        return time;
    }

    /** Returns the time for a message of this node, and advances the clock. */
    public long tick() {
        return time++;
    }

    /** Resumes after the time that an earlier process of this node had reached. Messages up to then are no news. */
    public void restore(long reached) {
        witness(reached);
        ignoreBefore(reached + 1);
    }

    /** Marks messages before that time as old, so that the application does not get them. */
    public void ignoreBefore(long first) {
        newsFrom = Math.max(newsFrom, first);
    }

    /** Returns the earliest time of a message that can be news to the application. */
    public long newsFrom() {
        return newsFrom;
    }

    /** Witnesses another node's clock, which shows the time of its next message and so is one ahead. */
    public void witnessClock(long remote) {
        witness(remote - 1);
    }

    /** Witnesses a time. If it is too far ahead, counts that, leaves the clock alone and returns false. */
    public boolean witness(long heard) {
        if (heard > MAX_TIME || (met && heard - time > MAX_AHEAD)) {
            counters.count(Counter.TIMES_REJECTED);
            return false;
        }
        met = true;
        time = Math.max(time, heard + 1);
        return true;
    }
}
