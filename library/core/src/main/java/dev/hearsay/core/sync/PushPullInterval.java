package dev.hearsay.core.sync;

import dev.hearsay.core.Config;
import dev.hearsay.core.Prng;
import dev.hearsay.core.membership.MemberTable;
import dev.hearsay.core.membership.NodeContext;

/** How long a node waits between its periodic exchanges. */
final class PushPullInterval {
    private static final int UNSTRETCHED_MEMBERS = 32;
    private static final int UNSTRETCHED_LOG2 = 5;

    /**
     * A node is young until it has begun this many periodic exchanges. The first comes after interval / 2^YOUTH. A
     * guess.
     */
    private static final int YOUTH = 5;

    private final Config config;
    private final MemberTable table;
    private final Prng random;
    private int exchanges;

    /** Creates the interval of a young node. */
    PushPullInterval(NodeContext node) {
        this.config = node.config();
        this.table = node.table();
        this.random = node.random();
    }

    /** Ends the youth of a node that already knows the others. */
    void skipYouth() {
        exchanges = YOUTH;
    }

    /** Counts a periodic exchange. */
    void begun() {
        exchanges = Math.min(YOUTH, exchanges + 1);
    }

    boolean young() {
        return exchanges < YOUTH;
    }

    /** Returns the nanoseconds until the first exchange. */
    long first() {
        return young() ? next(false) : random.delayBelow(stretched());
    }

    /**
     * Returns the nanoseconds until the next exchange. A young node starts with short pauses and doubles them. Its seed
     * did not know all the members that joined at the same time, and each exchange squares the share that is missing.
     * The pauses vary by half, so that nodes that started together do not stay in step.
     *
     * @param brief whether the exchange was begun with a digest, which costs the same in any cluster: then the interval
     *     is not stretched
     */
    long next(boolean brief) {
        if (!young()) {
            return brief ? config.pushPullIntervalNanos() : stretched();
        }
        long pause = config.pushPullIntervalNanos() >> (YOUTH - exchanges);
        return pause / 2 + random.delayBelow(pause);
    }

    /** Returns the interval, stretched in large clusters because the cost of an exchange grows with n (memberlist). */
    private long stretched() {
        int n = table.live();
        if (n <= UNSTRETCHED_MEMBERS) {
            return config.pushPullIntervalNanos();
        }
        int log2 = Integer.SIZE - Integer.numberOfLeadingZeros(n - 1);
        return config.pushPullIntervalNanos() * (log2 - UNSTRETCHED_LOG2 + 1);
    }
}
