package dev.hearsay.agent.consul.http;

import dev.hearsay.core.Prng;

/**
 * Hands out indexes, each above the last. They follow the wall clock, so that none repeats after a restart. Its unit is a
 * tenth of a millisecond, which keeps them below 10^14: Lua prints larger numbers with an exponent. Used on the event loop only.
 */
public final class IndexClock {
    private static final int PER_MILLISECOND = 10;

    private static final int MAX_LEAD = 10_000 * PER_MILLISECOND;

    /** A write reaches many agents in the same millisecond, so each one's clock leads by its own amount. */
    private final int lead;

    private long last;

    public IndexClock(String agent) {
        this.lead = Math.floorMod(Prng.mix(agent.hashCode()), MAX_LEAD);
    }

    public long next() {
        last = Math.max(last + 1, System.currentTimeMillis() * PER_MILLISECOND + lead);
        return last;
    }
}
