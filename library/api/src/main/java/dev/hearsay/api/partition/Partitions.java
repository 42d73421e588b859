package dev.hearsay.api.partition;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.internal.Encoding;
import dev.hearsay.api.message.RequestType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;

/**
 * Sharding: gives every key an owner, and moves a partition's state when its owner changes.
 *
 * <pre>{@code
 * Map<Integer, Long> hits = new ConcurrentHashMap<>();
 * Codec<Long> number = Codec.json(Long.class); // needs Jackson 3
 * RequestType<Long, Long> add = RequestType.of("add", number, number);
 * Partitions partitions = cluster.partitions()
 *         .amongHolders()
 *         .onAcquire(number, (partition, received) -> hits.put(partition, received.orElse(0L)))
 *         .onRelease(number, partition -> hits.remove(partition))
 *         .onConflict(number, Math::max) // after a network partition; counts low rather than twice
 *         .onRequest(add, request -> hits.merge(request.partition(), request.payload(), Long::sum))
 *         .build();
 * long total = partitions.request("alice", add, 1L).join(); // runs on the owner of "alice"
 * }</pre>
 *
 * <p>The {@link PartitionMap} follows the cluster's members. Each member computes it from its own member list, so
 * <b>while the network is partitioned, a partition has an owner on each side</b>.
 *
 * <p>Until the member has {@linkplain Cluster#ready joined}, the map and the lookups of owners throw a retryable
 * {@link IllegalStateException}.
 *
 * <p>Any thread may call any method, and none blocks. Nothing may be null. Use {@link #map()} for several answers from
 * the same map.
 */
public interface Partitions extends AutoCloseable {
    /** A member with this tag is in no map. A member sets it while it hands over before leaving. */
    String LEAVING_TAG = "hearsay-leaving";

    /**
     * The tag in which a member lists the names of its partitions that have callbacks and {@link Builder#amongHolders}:
     * URL-encoded, and separated by commas. The application's changes of tags leave it as it is.
     */
    String HOLDS_TAG = "hearsay-holds";

    /**
     * Returns the start and end of all handoffs on a member, for frameworks.
     *
     * @throws IllegalStateException on bare memberlist
     */
    static Lifecycle lifecycle(Cluster cluster) {
        return requireNonNull(cluster, "cluster is null").partitions().lifecycle();
    }

    /** Returns the current map. */
    PartitionMap map();

    /** Returns the partition of a key, as the callbacks name it. It does not depend on the members. */
    int partition(String key);

    /** Returns {@link PartitionMap#warnings}, and one that names the owners which have run no handoff for 15 s. */
    List<String> warnings();

    /**
     * Sends a request to the member that holds a key's partition, and completes with the reply of its
     * {@link Builder#onRequest} handler. While the partition moves or has no holder, the request waits within its timeout.
     * The handler runs at most once. Requests that wait may overtake each other. The future fails with a
     * {@link dev.hearsay.api.message.RequestException}, or with {@link IllegalStateException} after {@link #close}.
     *
     * @throws IllegalArgumentException if the key has more than 65,535 bytes, or the payload more than 16,000,000
     */
    default CompletableFuture<byte[]> request(String key, String name, byte[] payload) {
        return request(key, RequestType.of(name), payload);
    }

    /** Sends a request to a key with the codecs and timeout of a type. */
    <Q, R> CompletableFuture<R> request(String key, RequestType<Q, R> type, Q payload);

    /**
     * Sends a request to all of a key's {@linkplain #owners replicas}, and completes with the first {@code needed} replies;
     * see {@link Cluster#request(java.util.Collection, int, RequestType, Object)}. The replicas handle it with
     * {@link Cluster#onRequest}. Each side of a network partition has its own replicas, so <b>a quorum can then read
     * old data</b>.
     */
    <Q, R> CompletableFuture<Map<String, R>> requestReplicas(String key, int needed, RequestType<Q, R> type, Q payload);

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

    /** Returns whether the map names this member as the key's owner. A handoff may still be under way. */
    boolean isMine(String key);

    /** Returns the partitions whose owner in the map is this member, in order. Immutable. */
    List<Integer> mine();

    /**
     * Completes when this member has joined, and {@link Builder#onAcquire} has returned for every partition in
     * {@link #mine}. Each call returns a new future, which follows the map until it completes. A member that owns nothing,
     * or has no callbacks, has nothing to load: with {@link Builder#amongService}, await the registration first. Fails with
     * {@link IllegalStateException} if the partitions are closed, the member shuts down, or {@code onAcquire} has
     * kept throwing for 10 s for a partition that arrived without data. The member goes on trying.
     */
    CompletableFuture<Void> loaded();

    /**
     * Subscribes to changes of the map from now on. The listener runs on the application's executor, one call at a
     * time. Changes merge while it is busy, so each begins with the map that the last one ended with.
     */
    Cluster.Subscription listen(Consumer<? super PartitionChange> listener);

    /**
     * Ends the listeners, and returns at once. With a handoff, the member releases its partitions, leaves the maps with this
     * {@linkplain Builder#name name} by the tag {@code hearsay-closed/NAME}, and hands the states over within
     * {@link Builder#leaveTimeout}. {@link Cluster#close} waits for that. Repeating the call has no effect.
     */
    @Override
    void close();

    /** Completes after {@link #close} or the end of the member, when the handoff and its callbacks have ended or timed out. */
    CompletableFuture<Void> closed();

    /** Starts and ends all handoffs of a member, for a framework that does not see each of them. Thread-safe. */
    interface Lifecycle {
        /**
         * Keeps the member from acquiring partitions until the result is closed. For a member that gets its seeds late, prefer
         * {@link dev.hearsay.api.Lifecycle#hold}, which also covers claims and jobs.
         */
        Cluster.Subscription hold();

        /**
         * Hands all partitions over for good, as {@link Cluster#leave} does, but stays a member. Completes when others hold
         * them and {@link Builder#onRelease} has returned, or at most 5 s after {@link Builder#leaveTimeout}.
         */
        CompletableFuture<Void> handOver();
    }

    /**
     * Collects settings; {@link PartitionSettings} has their ranges. A wrong value throws
     * {@link IllegalArgumentException} at once. Not thread-safe.
     */
    interface Builder {
        /** Selects the members in whose tag the regular expression is found. Filters for several tags must all match, and a tag has one filter. */
        Builder among(String tag, String expression);

        /**
         * Selects the members that have an instance of this service, healthy or not. A member's partitions move when it
         * registers or deregisters. Filters of {@link #among} must match too.
         */
        Builder amongService(String name);

        /**
         * Selects the members that can hold these partitions, because they have built them with callbacks, this
         * {@link #name} and this setting. A release that adds partitions then works during its rollout, and a member without
         * callbacks only sends. Other selections must match too.
         *
         * <p>All members need the setting, so use it from the first release that has these partitions. The name takes room
         * in the member's tags; see {@link Partitions#HOLDS_TAG}. The member enters its own map just after {@link #build}.
         */
        Builder amongHolders();

        /**
         * Selects every member of the cluster, unless another selection is set too. With callbacks, prefer
         * {@link #amongHolders}: an agent or another application would own partitions that nobody holds.
         */
        Builder amongAll();

        /**
         * Leaves out the members that are not {@linkplain dev.hearsay.api.ClusterMember#serving serving}, for a map that
         * only routes. If none of the selected members serves, the map keeps them all. {@link #build} refuses it beside
         * callbacks or replicas, because a failed readiness probe must move no data.
         */
        Builder amongServing();

        /** Sets the number of partitions. Default: 1,024. */
        Builder count(int count);

        /**
         * Sets how many members {@link Partitions#owners} names, the owner included. No data is copied to them. Above 1,
         * also call {@link #noLoadLimit} or {@link #load}. Default: 1.
         */
        Builder replicas(int replicas);

        /**
         * Sets how many times its fair share a member gets at most. A full member displaces others, so one departure can
         * replace several of a key's replicas. Default with one replica: 1.25.
         */
        Builder load(double load);

        /**
         * Limits no member's share, so that a member that joins or departs replaces at most one of a key's replicas.
         * Shares get less even with few partitions for each member. Changing a ring's load limit changes its map.
         */
        default Builder noLoadLimit() {
            return load(PartitionSettings.NO_LOAD_LIMIT);
        }

        /** Spreads the replicas of each partition over the values of this tag, whose letter case is ignored. */
        Builder zoneTag(String tag);

        /** Makes shares proportional to the number in this tag. */
        Builder weightTag(String tag);

        /** Sets how keys map to partitions. */
        Builder keyHash(KeyHash keyHash);

        /**
         * Sets what starts work on a partition that this member owns. It gets the partition and the state that the former
         * owner's {@link #onRelease} returned. The state is empty at first and after a crash. A member that may not have
         * been the only holder, as after a network partition or a long pause, releases the partition and acquires it
         * again.
         *
         * <p>No handler runs until the action has returned. If the action throws, the partition's requests fail, and the
         * member raises the condition {@code acquire_failing}. It calls {@link #onRelease}, ignores the outcome, and
         * repeats the action with the same state: after 100 ms at first, then at most 10 s apart, and sooner for a
         * request. If the partition moves meanwhile, the next owner gets that state.
         *
         * <p>Either callback turns the handoff on. They alternate for each partition; see {@link #concurrency}. A
         * partition that moves on before its turn gets neither call. The first call may come before {@link #build} returns.
         */
        Builder onAcquire(BiConsumer<Integer, byte[]> action);

        /**
         * Sets what ends work on a partition. It returns the state for the next owner, which must fit in that
         * member's heap and must not change afterwards. After an exception or null, the member raises the condition
         * {@code release_failed}, and the next owner gets an empty state. Also set {@link #onConflict}.
         */
        Builder onRelease(IntFunction<byte[]> action);

        /** Like {@link #onAcquire(BiConsumer)}, with a decoded state. It is absent if it has no bytes. */
        default <T> Builder onAcquire(Codec<T> codec, BiConsumer<Integer, Optional<T>> action) {
            requireNonNull(codec, "codec is null");
            requireNonNull(action, "action is null");
            return onAcquire((partition, state) ->
                    action.accept(partition, state.length == 0 ? Optional.empty() : Optional.of(codec.decode(state))));
        }

        /** Like {@link #onRelease(IntFunction)}, with a state that the codec encodes. */
        default <T> Builder onRelease(Codec<T> codec, IntFunction<T> action) {
            requireNonNull(codec, "codec is null");
            requireNonNull(action, "action is null");
            return onRelease(partition -> Encoding.of(codec, action.apply(partition)));
        }

        /** Like {@link #onAcquire(BiConsumer)}, for an application that hands nothing over, such as one with a database. */
        default Builder onAcquireWithoutData(IntConsumer action) {
            requireNonNull(action, "action is null");
            return onAcquire((partition, state) -> action.accept(partition));
        }

        /** Like {@link #onRelease(IntFunction)}, but the next owner gets an empty state. */
        default Builder onReleaseWithoutData(IntConsumer action) {
            requireNonNull(action, "action is null");
            return onRelease(partition -> {
                action.accept(partition);
                return new byte[0];
            });
        }

        /**
         * Merges two states of one partition, as after a network partition, and turns the handoff on. Both holders
         * release the partition. The owner then calls {@code merge(ours, theirs)} on the executor of
         * {@link #onAcquire}, which gets the result.
         *
         * @param merge gets the older state first, and never an empty one. The two may share a past, so prefer a union
         *     to a sum. If it throws or returns null, only the older state survives, and the member raises the
         *     condition {@code release_failed}
         */
        Builder onConflict(BinaryOperator<byte[]> merge);

        /** Like {@link #onConflict(BinaryOperator)}, with decoded states. */
        default <T> Builder onConflict(Codec<T> codec, BinaryOperator<T> merge) {
            requireNonNull(codec, "codec is null");
            requireNonNull(merge, "merge is null");
            return onConflict(
                    (ours, theirs) -> Encoding.of(codec, merge.apply(codec.decode(ours), codec.decode(theirs))));
        }

        /**
         * Replaces {@link #onConflict} for data that can be rebuilt: the state that began earlier survives. <b>The other
         * side's writes are lost</b>, with a warning in the log.
         */
        Builder onConflictKeepOlder();

        /**
         * Sets the handler for {@link Partitions#request}s of a name, and turns the handoff on. It runs between the
         * partition's {@link #onAcquire} and {@link #onRelease}. The calls of one partition run one at a time, so its data
         * needs no lock. They must not wait for another request to a key. In the second half of a leave, a handler is
         * interrupted if its caller has given up.
         */
        default Builder onRequest(String name, KeyHandler<byte[], byte[]> handler) {
            return onRequest(RequestType.of(name), handler);
        }

        /** Sets a handler with the codecs of a type. */
        <Q, R> Builder onRequest(RequestType<Q, R> type, KeyHandler<Q, R> handler);

        /**
         * Sets a handler that replies later. {@link #onRelease} waits for its stages, at most for the member's request timeout.
         *
         * <p>A key's next handler starts when the stage has completed, so a stage must not wait for a request to its own
         * key. One that never completes blocks its key, and raises the condition {@code partition_handler_stuck}. The
         * stages of different keys overlap, so what they share must be thread-safe.
         */
        <Q, R> Builder onRequestAsync(RequestType<Q, R> type, KeyHandler<Q, CompletionStage<R>> handler);

        /**
         * Starts a key's next handler without waiting for the stage of {@link #onRequestAsync}, as long polls need.
         * <b>Handlers that read, wait and then write lose updates.</b>
         */
        Builder allowOverlappingHandlers();

        /**
         * Sets how many partitions may run a callback or handler at the same time: at least 1. The calls of one partition
         * stay in order, and each sees the writes of the one before. Above 1, whatever partitions share must be thread-safe.
         * An {@link #executor} needs as many threads; the default one grows to 256, which it shares with listeners. Members
         * may have different values. Default: 1.
         */
        Builder concurrency(int calls);

        /**
         * Sets how many of the {@linkplain #concurrency concurrent} calls may be {@link #onAcquire}, so that a failover
         * leaves threads and database connections for requests. Default: half of them, and at least 1.
         */
        Builder loadConcurrency(int calls);

        /** Names the handoff, to tell several in one cluster apart: 1 to 128 bytes. Default: {@code default}. */
        Builder name(String name);

        /**
         * Sets how long {@link Cluster#leave} and {@link Partitions#close} wait for the handoff: zero to a day. Calls of
         * {@link #onRelease} that are left then get half as long again, at most 5 s. Default: 20 s, or more if
         * the shutdown timeout allows it.
         */
        Builder leaveTimeout(Duration timeout);

        /**
         * Sets how long a member that is not responding keeps its partitions after it is declared failed: zero to a
         * day. It may only be paused. There is no wait if its machine reports that the process is gone. The map changes
         * at once in both cases. Default: 15 s.
         */
        Builder failoverDelay(Duration delay);

        /** Implements {@link Partitions#lifecycle}. */
        Lifecycle lifecycle();

        /** Runs the callbacks and listeners on this executor instead of the cluster's. */
        Builder executor(Executor executor);

        /**
         * Computes the first map, and follows the members from then on. A member that knows no other member owns
         * everything. It acquires a partition without state only after its seeds, and joins that are under way, have answered
         * or failed. So give the member its seeds first.
         *
         * @throws IllegalStateException if a choice is missing: callbacks need a selection such as {@link #amongHolders},
         *     {@link #onRelease} needs {@link #onConflict}, and several {@link #replicas} need {@link #noLoadLimit} or
         *     {@link #load}. Also if the member is closed, has another handoff with this name, or has no room in its tags
         * @throws IllegalArgumentException if {@link #loadConcurrency} exceeds {@link #concurrency}
         */
        Partitions build();
    }
}
