package dev.hearsay.net;

import java.util.concurrent.TimeUnit;

/**
 * Decides when a node has reason to look at its interfaces. The JDK has no event for a changed address. But others send their pings to the
 * announced address, so each one proves it, and only their absence raises a doubt. Not thread-safe.
 */
final class AddressCheckTimer {
    /**
     * The shortest silence that counts. A Serf agent declares a member failed 5 s after its address has gone, at the
     * earliest, and then takes a minute to accept a new address.
     */
    static final long LEAST_SILENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(1_900);

    /**
     * The longest pause between the looks of a node that is alone. A guess: nobody uses its address, and a join ends
     * the pause.
     */
    static final long LONGEST_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final long silence;
    private long pause;
    private long pings;
    private long sureAt;

    /** @param periodNanos the protocol period, in which about one ping arrives */
    AddressCheckTimer(long periodNanos, long now) {
        this.silence = Math.max(LEAST_SILENCE_NANOS, 2 * periodNanos - periodNanos / 10);
        this.pause = silence;
        this.sureAt = now;
    }

    /**
     * Returns whether to look now.
     *
     * @param pingsSoFar how many pings and heartbeats have arrived
     * @param pressing whether others depend on the address, or the last look found none
     */
    boolean raised(long pingsSoFar, boolean pressing, long now) {
        if (pingsSoFar != pings) {
            pings = pingsSoFar;
            sureAt = now;
        }
        if (pressing) {
            pause = silence;
        }
        if (now - sureAt < pause) {
            return false;
        }
        sureAt = now;
        pause = Math.max(silence, Math.min(2 * pause, LONGEST_PAUSE_NANOS));
        return true;
    }
}
