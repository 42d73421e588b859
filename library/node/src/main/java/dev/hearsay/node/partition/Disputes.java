package dev.hearsay.node.partition;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Decides when to compare member lists with a peer that has another map. Gossip misses a member now and then, and the
 * periodic push/pull comes too late for a leave.
 */
final class Disputes {
    /** Gossip settles most disputes within this time. It is also the shortest pause between two comparisons. */
    private static final long GOSSIP_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** A dispute that has not shown for this long is over. Retries come sooner. */
    private static final long FORGET_NANOS = TimeUnit.SECONDS.toNanos(3);

    private record Dispute(long since, long seen) {}

    private final Map<String, Dispute> open = new LinkedHashMap<>();
    private long comparedAt;

    Disputes(long now) {
        comparedAt = now;
    }

    /** Returns whether a dispute with the member has just begun. One that lasts may come from different settings. */
    boolean isNew(String member, long now) {
        Dispute known = open.get(member);
        return known != null && now - known.since <= FORGET_NANOS;
    }

    /** Notes a question or an answer. Returns whether to compare the lists. */
    boolean onInventory(String member, boolean disagrees, long now) {
        open.values().removeIf(each -> now - each.seen > FORGET_NANOS);
        Dispute known = open.remove(member);
        if (!disagrees) {
            return false;
        }
        long since = known == null ? now : known.since;
        open.put(member, new Dispute(since, now));
        // The pause grows with the dispute's age, as no comparison mends different settings.
        boolean due = now - since >= GOSSIP_NANOS && now - comparedAt >= Math.max(GOSSIP_NANOS, (now - since) / 2);
        if (due) {
            comparedAt = now;
        }
        return due;
    }
}
