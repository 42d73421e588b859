package dev.hearsay.agent.consul.http;

import java.util.concurrent.TimeUnit;

/**
 * Hands out indexes, each above the last. They follow the wall clock in microseconds, so that none repeats after a
 * restart, and they stay below 2^53, so that JavaScript reads them exactly. Used on the event loop only.
 */
public final class IndexClock {
    private long last;

    public long next() {
        last = Math.max(last + 1, TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis()));
        return last;
    }
}
