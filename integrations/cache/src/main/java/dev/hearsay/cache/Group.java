package dev.hearsay.cache;

import com.github.benmanes.caffeine.cache.Ticker;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Lifecycle;
import dev.hearsay.api.StateType;
import dev.hearsay.api.StateView;
import dev.hearsay.api.internal.LocalState;
import dev.hearsay.api.internal.UnlistedMembers;
import dev.hearsay.core.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The instances that invalidate each other's caches, and the times that this one goes by.
 *
 * @param giveUpNanos how long this instance allows for a late commit, a first heartbeat or a sender's clock
 * @param givesUp whether the user lets that time end the wait for a silent instance too
 */
record Group(Cluster cluster, String name, long stalenessNanos, long giveUpNanos, boolean givesUp, Ticker ticker) {
    private static final int HEARTBEATS_PER_BOUND = 5;

    /** Returns how far two monotonic clocks may drift apart in this time. */
    static long drift(long nanos) {
        return nanos / 1000;
    }

    /** Returns an instance's rank as a collector. The lowest come first, in every release. */
    long rank(String member) {
        long mixed = (31L * name.hashCode() + member.hashCode()) * 0x9E3779B97F4A7C15L;
        return (mixed ^ (mixed >>> 32)) * 0x9E3779B97F4A7C15L;
    }

    /** Returns the key of the fact that holds an instance's {@link Heartbeat}, and the name of its reports. */
    String factKey() {
        return "hearsay.cache/" + name;
    }

    /** Returns the shared state, also while the member joins. */
    StateView snapshot() {
        return LocalState.of(cluster).snapshot();
    }

    /** Returns one fact of a member, without copying the others. */
    byte @Nullable [] fact(String member, String key) {
        Bytes wanted = Bytes.of(key);
        List<StateView.Item> first = snapshot().page(StateType.FACT, member, wanted, null, 1);
        return first.isEmpty() || !first.get(0).key().equals(wanted)
                ? null
                : first.get(0).value().toArray();
    }

    /** Returns the members that failed before this one joined, and that it has not forgotten. */
    List<String> unlisted() {
        try {
            return cluster.feature(UnlistedMembers.class).names();
        } catch (UnsupportedOperationException notForwarded) {
            return List.of();
        }
    }

    /** Returns for how long a member that failed before this one joined has been silent; 0 if that is unknown. */
    long unlistedSilenceNanos(String member) {
        return unlisted().contains(member)
                ? cluster.feature(UnlistedMembers.class).silenceOf(member).toNanos()
                : 0;
    }

    /** Returns whether this member has caught up with the pool; true if a wrapper of its cluster hides the life cycle. */
    boolean hasArrived() {
        return !phase().arriving();
    }

    /** Returns whether this member's shutdown has come so far that shared state refuses writes. */
    boolean refusesWrites() {
        return phase().compareTo(Lifecycle.Phase.HANDING_OFF) >= 0;
    }

    private Lifecycle.Phase phase() {
        try {
            return cluster.lifecycle().phase();
        } catch (UnsupportedOperationException notForwarded) {
            return Lifecycle.Phase.READY;
        }
    }

    long heartbeatNanos() {
        return stalenessNanos / HEARTBEATS_PER_BOUND;
    }
}
