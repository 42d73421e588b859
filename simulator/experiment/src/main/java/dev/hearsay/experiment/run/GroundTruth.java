package dev.hearsay.experiment.run;

import dev.hearsay.core.Config;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Tracks which members are well: up, without a fault, and with the last fault over for as long as the longest
 * suspicion. Reporting such a member as failed is wrong. A report about another running member may only be late, and
 * has an {@link #excuse}.
 */
final class GroundTruth {
    private static final long NEVER = Long.MIN_VALUE;
    private static final long DOWN = Long.MAX_VALUE;

    private final int[] faults;
    private final long[] lastOver;
    private final long[] startedAt;
    private final String[] lastFault;
    private final long grace;

    GroundTruth(int members, Config config) {
        faults = new int[members];
        lastOver = new long[members];
        startedAt = new long[members];
        lastFault = new String[members];
        Arrays.fill(lastOver, NEVER);
        Arrays.fill(lastFault, "");
        grace = grace(config, members);
    }

    /** Returns how long the longest suspicion among that many members lasts, in nanoseconds. */
    static long grace(Config config, int members) {
        int digits = Integer.toString(members).length();
        return config.protocolPeriodNanos() * config.suspicionMult() * config.suspicionMaxMult() * digits;
    }

    /**
     * Notes that a fault begins on these members.
     *
     * @param what it did, as one says of a member: "stood still"
     */
    void touch(BitSet members, String what) {
        members.stream().forEach(member -> {
            faults[member]++;
            lastFault[member] = what;
        });
    }

    /** Notes that a fault is over. */
    void release(BitSet members, long now) {
        members.stream().forEach(member -> {
            faults[member]--;
            lastOver[member] = now;
        });
    }

    /** Notes that a member's process has ended. */
    void down(int member) {
        startedAt[member] = DOWN;
    }

    /** Notes that a member's process has started. */
    void up(int member, long now) {
        startedAt[member] = now;
        lastOver[member] = now;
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
        return isUp(member) && faults[member] == 0 && (lastOver[member] == NEVER || now - lastOver[member] > grace);
    }

    /** Returns what the last fault did to a member, which excuses reporting it as failed. */
    String excuse(int member) {
        return lastFault[member];
    }
}
