package dev.hearsay.node.arrival;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.internal.BootstrapWaits;
import dev.hearsay.node.presence.SilentMembers;
import java.time.Duration;
import java.util.List;

/**
 * When a member that finds no ready member may bootstrap, and what it waits for until then. A pure function: the first
 * row that applies decides.
 *
 * <pre>
 *   bootstrap is never                                   it waits
 *   always, or auto on loopback with all its seeds       at once
 *   it has no seeds, and nobody to count                 when it has listened
 *   the majority may rest on members that lack theirs    it waits
 *   more than half of the seeds have answered            after 3 s
 *   that many answer or are broken, and none is silent   after a minute
 *   otherwise                                            it waits
 * </pre>
 *
 * <p>The 3 s begin with the majority, and not with this member's start. A seed that has just restarted must get the time
 * to hear from its cluster, however long this member has waited for that seed. A seed is broken if it refuses
 * connections. That counts where no pod is ready, because a rollout replaces broken pods only when a corrected one is
 * ready, and with the cluster's state file, so that a cluster restarts after a scale-down. {@link BootstrapWaits} can only
 * delay a bootstrap.
 *
 * @param origin where the counted seeds come from
 * @param deadEnds the starting members that lack their own majority, so that the cluster may lie beyond them
 * @param onLoopback whether the member and all its seeds are on loopback. A member that other machines reach may lead them astray
 * @param amongPods whether a {@code ready=} name lists nobody
 * @param alone whether the member knows no other
 * @param inFirstRound whether the seeds are being asked for the first time
 * @param searchNanos the time since the member's first search began
 * @param seedsNanos the time since the member first got seeds to retry
 * @param majorityNanos for how long most seeds have answered
 * @param withBrokenNanos for how long most seeds have answered or been {@linkplain SeedCount#broken broken}
 */
record BootstrapRule(
        Bootstrap mode,
        BootstrapWaits waits,
        Origin origin,
        SeedCount seeds,
        List<String> deadEnds,
        boolean onLoopback,
        boolean amongPods,
        boolean alone,
        boolean inFirstRound,
        long searchNanos,
        long seedsNanos,
        long majorityNanos,
        long withBrokenNanos) {
    /** A cluster calls a departed seed about seven times in this time, and pings a listed one about three times. */
    static final long QUIET_NANOS = Duration.ofSeconds(3).toNanos();

    /** Twice the time for which Kubernetes' DNS may remember that a name had no address. A crashed process returns sooner. */
    private static final long BROKEN_NANOS = Duration.ofMinutes(1).toNanos();

    private static final long FOREVER = Long.MAX_VALUE;

    private static final int MAX_NAMED = 5;

    /** What stands for a member's seeds: the first of these that it has. */
    enum Origin {
        SEEDS,
        /** The member itself, and those that its snapshot names. */
        SNAPSHOT,
        /** The addresses of single joins, which nothing repeats. */
        JOINS
    }

    /**
     * @param nanos until the member may bootstrap if nothing changes; 0 or less if it may
     * @param text continues the sentence that says that the member looks for its cluster
     * @param hosts continues the text with those that the member waits for; empty if the row names none
     * @param remedy what ends a wait for a majority; empty for other waits
     */
    record Row(long nanos, String text, String hosts, String remedy) {
        Row(long nanos, String text) {
            this(nanos, text, "", "");
        }

        /** Returns whether time alone does not end the wait. */
        boolean isEndless() {
            return nanos == FOREVER;
        }
    }

    /** Returns the time until the member may bootstrap if nothing changes; 0 or less if the member may. */
    long remainingNanos() {
        return decide().nanos;
    }

    /** Returns whether the member has asked its seeds, and may not bootstrap until more of them answer. */
    boolean lacksMajority() {
        return mode != Bootstrap.NEVER
                && origin == Origin.SEEDS
                && !inFirstRound
                && !seeds.isMajority()
                && decide().isEndless();
    }

    /** Returns what is left of the time that the member waits whatever its seeds say; 0 or less if nothing is. */
    long minimumNanos() {
        return waits.minimum().toNanos() - searchNanos;
    }

    Row decide() {
        if (mode == Bootstrap.NEVER) {
            return new Row(FOREVER, ", and may not start a new one because bootstrap is never");
        }
        if (mode == Bootstrap.ALWAYS || (mode == Bootstrap.AUTO && cannotBeCutOff()) || onlyListens()) {
            boolean missesSeed = origin == Origin.SEEDS && alone && seeds.answered() < seeds.hosts();
            return after(missesSeed ? waits.alone().toNanos() - seedsNanos : 0, "");
        }
        if (seeds.isMajority() && !seeds.isMajorityDespite(deadEnds.size())) {
            return new Row(
                    FOREVER,
                    ", and may not start a new one while it knows a member that waits for its own seeds",
                    ": " + some(deadEnds),
                    "Read that member's log, or give all members the same seeds");
        }
        if (seeds.isMajority()) {
            return after(Math.min(QUIET_NANOS - majorityNanos, BROKEN_NANOS - withBrokenNanos), "");
        }
        if (seeds.isMajorityWithBroken()) {
            return after(
                    BROKEN_NANOS - withBrokenNanos,
                    ", and starts a new one once its seeds have refused connections for a minute, because "
                            + (amongPods ? "DNS lists no ready member" : "it has its cluster's state file"));
        }
        if (amongPods && !seeds.silent().isEmpty()) {
            return new Row(
                    FOREVER,
                    ", and may not start a new one because a pod that is not responding may have the data",
                    ": " + some(seeds.silent()),
                    "First " + SilentMembers.ifStopped("delete that pod"));
        }
        if (inFirstRound && seeds.hosts() == 0) {
            return new Row(FOREVER, ", and waits for the first answers of its seeds");
        }
        String counted = origin == Origin.SNAPSHOT ? "the members that it remembers" : "its seeds";
        return new Row(
                FOREVER,
                ", and may not start a new one until more than half of " + counted + " answer"
                        + (seeds.hosts() == 0 ? "" : ": " + seeds.answered() + " of " + seeds.hosts() + " have"),
                seeds.hosts() == 0 ? "" : ". It waits for " + some(seeds.missing()),
                remedy());
    }

    /** A member without seeds whose join has failed is the cluster of one that it was before. The caller has the failure. */
    private boolean cannotBeCutOff() {
        return onLoopback
                || waits.asOnLoopback()
                || (origin == Origin.JOINS && (seeds.hosts() == 0 || (alone && seeds.answered() == 0)));
    }

    /** A member that listens for its cluster is its own sole seed, and so a majority. */
    private boolean onlyListens() {
        return origin == Origin.JOINS && seeds.hosts() == 0 && waits.isListening();
    }

    private Row after(long nanos, String text) {
        long minimum = minimumNanos();
        boolean bySetting = !waits.setting().isEmpty() && (minimum > 0 || (nanos > 0 && !seeds.isMajority()));
        return new Row(
                Math.max(nanos, minimum),
                text.isEmpty() && bySetting ? ", and starts a new one when " + waits.setting() + " has passed" : text);
    }

    private String remedy() {
        if (origin == Origin.SNAPSHOT) {
            return "First " + SilentMembers.ifStopped("start it, or force-leave it if it is gone for good");
        }
        if (seeds.hosts() == 0) {
            return "Give it a seed that answers. A seed source must list starting members too";
        }
        if (seeds.hasUnknownName()) {
            return "Correct the names that DNS does not know, or " + SilentMembers.ifStopped("start it")
                    + ". On a laptop, set no seeds."
                    + " In Kubernetes, the Service needs publishNotReadyAddresses,"
                    + " and a StatefulSet with a seed for each pod needs podManagementPolicy Parallel, not OrderedReady";
        }
        return seeds.hosts() == 1
                ? "First " + SilentMembers.ifStopped("start it")
                        + ". A load balancer leads only to ready members: if no cluster runs behind it,"
                        + " start one member once with bootstrap always"
                : "First " + SilentMembers.ifStopped("start it, or remove it from the seeds if it is gone for good");
    }

    static String some(List<String> names) {
        return String.join(", ", names.subList(0, Math.min(names.size(), MAX_NAMED)))
                + (names.size() > MAX_NAMED ? " and " + (names.size() - MAX_NAMED) + " more" : "");
    }
}
