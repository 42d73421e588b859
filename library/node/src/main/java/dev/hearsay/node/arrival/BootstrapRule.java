package dev.hearsay.node.arrival;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.internal.BootstrapWaits;
import dev.hearsay.node.arrival.Evidence.Wait;
import java.time.Duration;

/**
 * When a member that finds no ready member may bootstrap: after more than half of the seeds have answered, and no
 * cluster has called for 3 s. {@code majority} waits for that, and {@code auto} waits for a limited time.
 *
 * <p>The quiet time begins with the majority, and not with this member's start. A seed that has just restarted must
 * get the time to hear from its cluster, however long this member has waited for that seed.
 *
 * <p>Broken seeds count like answers after a minute in which no seed is silent. A rollout replaces broken pods only when
 * a corrected one is ready.
 *
 * @param alone whether the member knows no other
 * @param searchNanos the time since the member's first search began
 * @param seedsNanos the time since the member first got seeds to retry; negative if the member has none
 * @param majorityNanos for how long most seeds have answered
 * @param withBrokenNanos for how long most seeds have answered or been {@linkplain SeedCount#broken broken}
 */
record BootstrapRule(
        Bootstrap mode,
        BootstrapWaits waits,
        SeedCount seeds,
        boolean alone,
        long searchNanos,
        long seedsNanos,
        long majorityNanos,
        long withBrokenNanos) {
    /** A cluster calls a departed seed about seven times in this time, and pings a listed one about three times. */
    private static final long QUIET_NANOS = Duration.ofSeconds(3).toNanos();

    /** Twice the time for which Kubernetes' DNS may remember that a name had no address. A crashed process returns sooner. */
    private static final long BROKEN_NANOS = Duration.ofMinutes(1).toNanos();

    private static final long FOREVER = Long.MAX_VALUE;

    /** Returns the time until the member may bootstrap if nothing changes; 0 or less if the member may. */
    long remainingNanos() {
        long justified = Math.min(
                seeds.isMajority() ? QUIET_NANOS - majorityNanos : FOREVER,
                seeds.isMajorityWithBroken() ? BROKEN_NANOS - withBrokenNanos : FOREVER);
        long guess = seedsNanos < 0 ? 0 : patience().toNanos() - seedsNanos;
        long byMode = switch (mode) {
            case NEVER -> FOREVER;
            case MAJORITY -> justified;
            case AUTO, ALWAYS -> Math.min(justified, guess);
        };
        return Math.max(byMode, waits.minimum().toNanos() - searchNanos);
    }

    private Duration patience() {
        if (mode == Bootstrap.AUTO && !seeds.local()) {
            return waits.guess();
        }
        return alone && seeds.answered() < seeds.hosts() ? waits.alone() : Duration.ZERO;
    }

    Wait minimumWait() {
        return waits.minimum().isZero()
                ? Wait.NONE
                : searchNanos < waits.minimum().toNanos() ? Wait.RUNNING : Wait.OVER;
    }

    /** Returns whether a bootstrap would end a wait that has brought no majority. */
    boolean guesses() {
        boolean waited =
                !waits.minimum().isZero() || (seedsNanos >= 0 && !patience().isZero());
        return mode == Bootstrap.AUTO && !seeds.isMajority() && waited;
    }

    /** Continues the sentence that says that the member looks for its cluster. */
    String describe() {
        if (mode == Bootstrap.NEVER) {
            return ", and may not start a new one because bootstrap is never";
        }
        if (mode != Bootstrap.MAJORITY || seeds.isMajority()) {
            return "";
        }
        if (!seeds.silent().isEmpty()) {
            return ", and may not start a new one because a silent pod may have the data: "
                    + String.join(", ", seeds.silent()) + ". If its node is dead, delete that pod";
        }
        return seeds.isMajorityWithBroken()
                ? ", and starts a new one once its seeds have refused connections for a minute, because DNS lists no ready member"
                : ", and may not start a new one because bootstrap is majority and " + seeds.describe();
    }
}
