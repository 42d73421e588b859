package dev.hearsay.api.partition;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * A {@link PartitionMap} that follows a cluster's members. Each node computes it from its own member list, so
 * <b>a partition has an owner on each side of a split</b>.
 *
 * <p>Any thread may call any method, and none blocks. Nothing may be null. Use {@link #map()} for several answers from
 * the same map.
 */
public interface Partitions extends AutoCloseable {
    /** A member with this tag is in no map. A node sets it while it hands over before leaving. */
    String LEAVING_TAG = "hearsay-leaving";

    /** Most bytes in the state of one partition. */
    int MAX_STATE_BYTES = 16_000_000;

    /**
     * Returns a builder with {@link PartitionSettings#DEFAULT}.
     *
     * @throws IllegalStateException on bare memberlist
     */
    static Builder of(Cluster cluster) {
        return requireNonNull(cluster, "cluster is null").partitions();
    }

    /** Returns the current map. */
    PartitionMap map();

    /** Returns the name of a key's owner; see {@link PartitionMap#owner}. */
    default String owner(String key) {
        return map().owner(key);
    }

    /** Returns the names of a key's replicas, the owner first; see {@link PartitionMap#owners}. */
    default List<String> owners(String key) {
        return map().owners(key);
    }

    /** Returns a tenant's own few members; see {@link PartitionMap#subset}. */
    default List<String> subset(String tenant, int size) {
        return map().subset(tenant, size);
    }

    /** Returns whether the map names this node as the key's owner. A handover may still be under way. */
    boolean isMine(String key);

    /** Returns the partitions whose owner in the map is this node, in order. Immutable. */
    List<Integer> mine();

    /**
     * Subscribes to changes of the map from now on. The listener runs on the application's executor, one call at a
     * time. Changes merge while it is busy, so each begins with the map that the last one ended with.
     */
    Cluster.Subscription listen(Consumer<? super PartitionChange> listener);

    /**
     * Stops following the members, and releases what this node holds without handing it over. The node stays in the
     * maps of the others. Closing the cluster has the same effect.
     */
    @Override
    void close();

    /**
     * Collects settings; {@link PartitionSettings} has their ranges. A wrong value throws
     * {@link IllegalArgumentException} at once. Not thread-safe.
     */
    interface Builder {
        /** Selects the members in whose tag the regular expression is found. Filters for several tags must all match. */
        Builder among(String tag, String expression);

        /** Sets the number of partitions. Default: 1,024. */
        Builder count(int count);

        /** Sets how many members have each partition, the owner included. Default: 1. */
        Builder replicas(int replicas);

        /** Sets how many times its fair share a member gets at most. Default: 1.25. */
        Builder load(double load);

        /** Spreads the replicas of each partition over the values of this tag. */
        Builder zoneTag(String tag);

        /** Makes shares proportional to the number in this tag. */
        Builder weightTag(String tag);

        /** Sets how keys map to partitions. */
        Builder keyHash(KeyHash keyHash);

        /**
         * Sets what starts work on a partition that this node owns. It gets the partition and the state that the former
         * owner's {@link #onRelease} returned. The state is empty at first and after a crash. An exception is logged,
         * and the partition counts as acquired.
         *
         * <p>Either callback turns the handover on. They run one at a time, and alternate for each partition. The first
         * call may come before {@link #build} returns.
         */
        Builder onAcquire(BiConsumer<Integer, byte[]> action);

        /**
         * Sets what ends work on a partition. It returns the state for the next owner: at most
         * {@value Partitions#MAX_STATE_BYTES} bytes, which must not change afterwards. An exception, null or a larger
         * state is logged, and the next owner gets an empty state.
         */
        Builder onRelease(IntFunction<byte[]> action);

        /** Names the handover, to tell several in one cluster apart: 1 to 128 bytes. Default: {@code default}. */
        Builder name(String name);

        /** Sets how long {@link Cluster#leave} waits for the handover: zero to a day. Default: 20 s. */
        Builder leaveTimeout(Duration timeout);

        /** Runs the callbacks and listeners on this executor instead of the cluster's. */
        Builder executor(Executor executor);

        /**
         * Computes the first map, and follows the members from then on. A node that has not joined yet owns everything.
         *
         * @throws IllegalStateException if the node is closed, or has another handover with this name
         */
        Partitions build();
    }
}
