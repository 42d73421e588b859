package dev.hearsay.experiment.run;

import dev.hearsay.core.Config;
import dev.hearsay.experiment.workload.Disturbance;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/**
 * Tracks which members are well. Reporting such a member as failed is wrong. A report about another running member may
 * only be late, and has an {@link #excuse}.
 *
 * <p>A fault excuses its members while it lasts, and for as long as the longest suspicion afterwards. A separation (a
 * cut, a wrong key, a restart) always does, because no detector can hear through it. An impairment (pauses, loss,
 * slowness) does so only while it spares some running member. If all are impaired, that is the cluster's environment,
 * and excusing it would leave nobody to count.
 */
final class GroundTruth {
    private static final long NEVER = Long.MIN_VALUE;
    private static final long DOWN = Long.MAX_VALUE;

    private final long[] startedAt;
    private final String[] lastFault;
    private final long grace;
    private final Faults separated;
    private final Faults impaired;

    /** Those who are impaired, or may be at any moment. */
    private final Faults exposed;

    GroundTruth(int members, Config config) {
        startedAt = new long[members];
        lastFault = new String[members];
        Arrays.fill(lastFault, "");
        grace = grace(config, members);
        separated = new Faults(members);
        impaired = new Faults(members);
        exposed = new Faults(members);
    }

    /** The faults of one sort that each member has, or has had within the grace. */
    private final class Faults {
        private final int[] active;
        private final long[] lastOver;

        Faults(int members) {
            active = new int[members];
            lastOver = new long[members];
            Arrays.fill(lastOver, NEVER);
        }

        LongConsumer begin(BitSet members) {
            members.stream().forEach(member -> active[member]++);
            return now -> members.stream().forEach(member -> {
                active[member]--;
                lastOver[member] = now;
            });
        }

        boolean spare(int member, long now) {
            return active[member] == 0 && (lastOver[member] == NEVER || now - lastOver[member] > grace);
        }
    }

    /** Returns how long the longest suspicion among that many members lasts, in nanoseconds. */
    static long grace(Config config, int members) {
        int digits = Integer.toString(members).length();
        return config.protocolPeriodNanos() * config.suspicionMult() * config.suspicionMaxMult() * digits;
    }

    /**
     * Notes that a fault begins on these members. Returns what notes its end, given the time.
     *
     * @param what it did, as one says of a member: "stood still"
     */
    LongConsumer touch(BitSet members, Disturbance.Kind kind, String what) {
        members.stream().forEach(member -> lastFault[member] = what);
        boolean separates = kind == Disturbance.Kind.CUT || kind == Disturbance.Kind.WRONG_KEY;
        return separates ? separated.begin(members) : impaired.begin(members).andThen(expose(members));
    }

    /** Notes that these members may be impaired at any moment. Returns what notes the end of that, given the time. */
    LongConsumer expose(BitSet members) {
        return exposed.begin(members);
    }

    /** Notes that a member's process has ended. */
    void down(int member) {
        startedAt[member] = DOWN;
    }

    /** Notes that a member's process has started. */
    void up(int member, long now) {
        startedAt[member] = now;
        separated.lastOver[member] = now;
        lastFault[member] = "was started anew";
    }

    boolean isUp(int member) {
        return startedAt[member] != DOWN;
    }

    /** Returns whether its process has run since that moment. */
    boolean upSince(int member, long moment) {
        return startedAt[member] <= moment;
    }

    boolean well(int member, long now) {
        return isUp(member) && separated.spare(member, now) && (impaired.spare(member, now) || allExposed(now));
    }

    private boolean allExposed(long now) {
        return IntStream.range(0, startedAt.length).noneMatch(member -> isUp(member) && exposed.spare(member, now));
    }

    /** Returns what the last fault did to a member, which excuses reporting it as failed. */
    String excuse(int member) {
        return lastFault[member];
    }
}
