package dev.hearsay.node.state.transfer;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.SharedState;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.merge.FollowedKey;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.NavigableSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Raises {@code writes_unreplicated} while a local write reaches no live member, whatever the cause. On the loop.
 *
 * <p>It follows the oldest unconfirmed write, because small writes may get through while large ones do not. If the
 * application replaces a write that is already overdue, the new value inherits the waiting time. A key that changes more
 * often keeps its waiting time only while comparisons show that none of its versions has arrived.
 */
public final class ReplicationWatch {
    private static final long SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Anti-entropy confirms writes, so the limit covers at least this many of its rounds. A guess. */
    private static final int MIN_ROUNDS = 10;

    /** How many comparisons within the limit must miss a busy key. One alone may just have been too early. */
    private static final int MIN_MISSES = 3;

    private final NodeLoop loop;
    private final long limitNanos;
    private final long overdueNanos;
    private @Nullable Entry watched;
    private @Nullable FollowedKey key;
    private long watchedSince;
    private long sampledAt;
    private long waitedNanos;

    public ReplicationWatch(NodeLoop loop, StateConfig config) {
        this.loop = loop;
        this.limitNanos = Math.max(LIMIT_NANOS, MIN_ROUNDS * config.exchangeNanos());
        this.overdueNanos = limitNanos / 6;
    }

    public void onTurnEnd(SharedState state) {
        NavigableSet<Entry> writes = state.unreplicated();
        if (writes.isEmpty()) {
            reset();
            return;
        }
        long now = loop.nanoTime();
        if (watched != null && now - sampledAt < SAMPLE_NANOS) {
            return;
        }
        Entry waiting = watched == null || !state.hasPartners() ? null : stillWaiting(watched, state, now);
        if (waiting == null) {
            reset();
            waiting = writes.first();
            key = state.hasPartners() ? state.follow(waiting) : null;
        } else {
            // A long gap between turns is a pause of this process, in which nobody could confirm anything.
            waitedNanos += Math.min(now - sampledAt, overdueNanos);
        }
        if (!waiting.equals(watched)) {
            watched = waiting;
            watchedSince = now;
        }
        sampledAt = now;
        if (waitedNanos >= limitNanos) {
            raise(writes.size());
        }
    }

    /** Returns the write, or the value that inherits its waiting time; null if the wait is over. */
    private @Nullable Entry stillWaiting(Entry write, SharedState state, long now) {
        Entry present = state.entries().get(write.id());
        boolean unconfirmed = present != null && state.unreplicated().contains(present);
        return unconfirmed && (write.equals(present) || now - watchedSince >= overdueNanos || isKeyMissing())
                ? present
                : null;
    }

    private boolean isKeyMissing() {
        return key != null && key.wasMissingIn(Math.min(MIN_MISSES, MIN_MISSES * waitedNanos / limitNanos));
    }

    private void raise(int writes) {
        loop.conditions()
                .raise(
                        ConditionKind.WRITES_UNREPLICATED,
                        "its writes have reached no other member for " + TimeUnit.NANOSECONDS.toSeconds(waitedNanos)
                                + " s, although members are live (unconfirmed writes: " + writes + ")",
                        "check that the others can reach "
                                + loop.snapshot().self().address()
                                + " over TCP and UDP, that the path's MTU is not below that of the network interface, and that their state is not full. Do not kill this member: stop it gracefully");
    }

    private void reset() {
        if (waitedNanos >= limitNanos) {
            loop.conditions().clear(ConditionKind.WRITES_UNREPLICATED);
        }
        watched = null;
        waitedNanos = 0;
    }
}
