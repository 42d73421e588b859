package dev.hearsay.core.detector;

import dev.hearsay.core.Config;
import dev.hearsay.core.HashCache;
import dev.hearsay.core.Prng;
import dev.hearsay.core.membership.Member;

/**
 * How long members take to answer a ping, and how long to wait for them (Jacobson, "Congestion Avoidance and Control", 1988):
 *
 * <pre>
 *   srtt    += (sample - srtt) / 8
 *   var     += (|sample - srtt| - var) / 4
 *   timeout  = srtt + 4 × var, at least probeTimeoutFloor, at most probeTimeout
 * </pre>
 *
 * <p>Eight bytes per member measured. One that is displaced from the {@link HashCache}, or was never in it, is given the full
 * probe timeout, as is everybody whose last ping stayed unanswered.
 */
final class RoundTrips {
    /** Times are kept in 16 bits of 100 µs: up to 6.5 s. */
    private static final long UNIT_NANOS = 100_000;

    private static final int MAX_UNITS = 0xFFFF;

    private final long probeTimeout;
    private final long floor;

    /** For each member, srtt (never 0) in the upper half and var in the lower. */
    private final HashCache times = new HashCache(1);

    RoundTrips(Config config) {
        this.probeTimeout = config.probeTimeoutNanos();
        this.floor = Math.min(config.probeTimeoutFloorNanos(), probeTimeout);
    }

    /** Returns how many nanoseconds a ping to the member may stay unanswered. */
    long timeout(Member to) {
        int at = times.find(hash(to));
        if (floor == 0 || at < 0) {
            return probeTimeout;
        }
        int known = times.get(at, 0);
        return Math.max(floor, Math.min(probeTimeout, (srtt(known) + 4 * variation(known)) * UNIT_NANOS));
    }

    /**
     * Returns how long to wait before sending a requester a nack, which must arrive before the requester's own timeout.
     */
    long relayTimeout(Member to) {
        return Math.min(timeout(to), probeTimeout / 5 * 4);
    }

    /** Returns the shortest timeout of a ping; {@code probeTimeout} if round trips are not measured. */
    long least() {
        return floor == 0 ? probeTimeout : floor;
    }

    /** Adds the round trip of a ping that the member has answered directly. */
    void answered(Member from, long nanos) {
        if (floor == 0) {
            return;
        }
        int hash = hash(from);
        int sample = (int) Math.max(1, Math.min(MAX_UNITS, nanos / UNIT_NANOS));
        int at = times.find(hash);
        if (at < 0) {
            times.set(times.add(hash), 0, time(sample, sample / 2));
            return;
        }
        int known = times.get(at, 0);
        int error = sample - srtt(known);
        int variation = variation(known) + (Math.abs(error) - variation(known)) / 4;
        times.set(at, 0, time(Math.max(1, srtt(known) + error / 8), variation));
    }

    /** Forgets the round trip of a member that did not answer in time. */
    void unanswered(Member by) {
        int at = times.find(hash(by));
        if (at >= 0) {
            times.remove(at);
        }
    }

    /** Hashes a member, with scrambling, because the names and addresses of neighbours differ in few bits. */
    private static int hash(Member member) {
        return (int) Prng.mix(
                (long) member.name().hashCode() << 32 ^ member.address().hashCode());
    }

    private static int time(int srtt, int variation) {
        return srtt << 16 | variation;
    }

    private static int srtt(int time) {
        return time >>> 16;
    }

    private static int variation(int time) {
        return time & MAX_UNITS;
    }
}
