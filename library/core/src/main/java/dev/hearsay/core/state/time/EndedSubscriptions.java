package dev.hearsay.core.state.time;

import dev.hearsay.core.Outbox;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.merge.Merging;
import dev.hearsay.core.state.table.StateTable;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Drops the tombstones of subscriptions to topics ahead of all others. With a topic for each order, they would pile up
 * for a week, although what they hide expires with its lease.
 *
 * <p>Members that keep different tombstones never compare equal. So all members purge in the first minutes of each
 * hour, and only with {@link Receipts} from all, which earlier releases do not send. Outside those minutes, a member
 * takes such a tombstone like any other entry, so the tables agree again even if a member has missed the purge.
 */
final class EndedSubscriptions {
    private static final long PERIOD_MILLIS = 3_600_000;

    /** Twice the time that receipts take in their largest pool. */
    private static final long PURGE_MILLIS = 600_000;

    /** Fewer tombstones are not worth the receipts. A guess. */
    private static final int MIN_TOMBSTONES = 256;

    private final StateTable table;
    private final Merging merging;
    private Queue<EntryId> due = new ArrayDeque<>();

    /** The stamp up to which the present purge goes; 0 between purges. */
    private long cutoff;

    EndedSubscriptions(StateTable table, Merging merging) {
        this.table = table;
        this.merging = merging;
    }

    /** Begins or ends a purge, and returns whether that purge waits for receipts. */
    boolean onTick(long wallMillis) {
        long intoPeriod = wallMillis % PERIOD_MILLIS;
        long next = intoPeriod < PURGE_MILLIS ? HybridClock.at(Math.max(0, wallMillis - intoPeriod - PURGE_MILLIS)) : 0;
        if (next != cutoff) {
            cutoff = next;
            merging.purgeSubscriptionsUpTo(0);
            due = cutoff == 0 ? new ArrayDeque<>() : findDue();
        }
        return !due.isEmpty();
    }

    private Queue<EntryId> findDue() {
        Queue<EntryId> found = new ArrayDeque<>();
        EntryId first = EntryId.first(StateKind.FACT, "");
        EntryId behind = EntryId.first(StateKind.FACT + 1, "");
        for (Entry fact : table.entries().subMap(first, true, behind, false).values()) {
            if (Merging.isSubscriptionDeletedBy(fact, cutoff)) {
                found.add(fact.id());
            }
        }
        return found.size() < MIN_TOMBSTONES ? new ArrayDeque<>() : found;
    }

    /** Drops up to {@code most} tombstones, and returns whether nothing more can be dropped yet. */
    boolean purge(int most, long confirmedUpTo, Outbox out) {
        if (due.isEmpty() || confirmedUpTo < cutoff) {
            return true;
        }
        merging.purgeSubscriptionsUpTo(cutoff);
        for (int i = 0; i < most && !due.isEmpty(); i++) {
            merging.dropIfPurged(due.remove(), out);
        }
        return due.isEmpty();
    }
}
