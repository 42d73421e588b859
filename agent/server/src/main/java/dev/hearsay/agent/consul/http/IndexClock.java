package dev.hearsay.agent.consul.http;

/**
 * Hands out indexes, each above the last. They follow the wall clock, so that none repeats after a restart. Its unit is a
 * tenth of a millisecond, which keeps them below 10^14: Lua prints larger numbers with an exponent. Used on the event loop only.
 */
public final class IndexClock {
    private static final int PER_MILLISECOND = 10;

    private long last;

    public long next() {
        last = Math.max(last + 1, System.currentTimeMillis() * PER_MILLISECOND);
        return last;
    }
}
