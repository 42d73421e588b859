package dev.hearsay.api;

import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.core.state.StateConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The data that all members share: per-member values (facts), which each member states about itself, and maps, sets,
 * counters and registers that all members write. There is no server. Every member holds all of it and writes locally,
 * also while it is alone. When all can reach each other, all converge to the same state.
 *
 * <pre>{@code
 * State.SharedMap<String> flags = cluster.state().map("flags", Codec.TEXT);
 * flags.watch((key, value) -> System.out.println(key + " is " + value.orElse("removed")));
 * flags.put("checkout", "on").join(); // spreads to all members
 * String checkout = flags.get("checkout"); // reads the local copy
 * }</pre>
 *
 * <p>Any thread may call any method, also inside a listener. None blocks, except that a write slows its caller while
 * too many earlier ones wait for the member's event loop or for confirmation. Reads return what this member has received so
 * far. While it {@linkplain Lifecycle searches for its cluster or fetches its data}, they throw an
 * {@link IllegalStateException} whose {@link HearsayFailure#retryMayHelp} is true, and watchers wait.
 * For reads that must fit together, and for reads of bytes, take a {@link #snapshot()}.
 *
 * <p>While this member refuses other members' values for want of room, a map's {@code get}, a set's {@code contains} and a
 * register's reads throw that exception instead of finding nothing.
 *
 * <p>A write or removal applies here at once, unless a burst of writes that nobody waits for could overfill the state.
 * It then waits for its turn. It completes when this member and one other have it, each in its state
 * store if it has one. While this member holds a {@linkplain dev.hearsay.api.lease.Leases lease}, it also waits for half of
 * the voters. It completes with one copy only if there is no other member, all others are confirmed dead, the partner
 * of a pair has been declared failed, or all others refuse it for lack of room or disk. Per-member values and the
 * writes of {@code confirmedBy(0)} wait for no copy. While this member writes faster than it may send, a write
 * completes later, which slows a caller that waits. While this member looks for its cluster, a write waits, and its timeout
 * does not run unless a {@linkplain Lifecycle#hold hold} is open or the cluster refuses the member. It fails with
 *
 * <ul>
 *   <li>{@link UnconfirmedWriteException} if no other member has confirmed anything for 10 s (20 s if this one
 *       has had to refute a suspicion meanwhile), or at once if too many writes are waiting for that: the write has taken
 *       place and spreads later
 *   <li>{@link IllegalStateException} at once, if it would change a map, and this member has been cut off from all others
 *       for about 8 s, so that it would fail for want of a copy. Nothing has changed: retry later, or at another member
 *   <li>{@link IllegalArgumentException} if a name, a key or a value is too long; the message has the limit
 *   <li>{@link dev.hearsay.core.state.StateOverrun} if callers that do not wait write faster than this member may
 *       send, or queue a quarter of the heap while the event loop cannot run: retry later
 *   <li>{@link StoreOverrun} if it writes faster than its disk: retry later
 *   <li>{@link IllegalStateException} while reads throw, if it depends on the existing data: a {@code remove} of a key or an
 *       element, a {@code clear}, a register's {@code update} or {@code replace}. Retry later. A counter's {@code add} counts at once, and completes with the data
 *   <li>{@link IllegalStateException} if there is no room, or if this member takes no part in shared state
 *   <li>{@link IllegalStateException} if the member closes first: the write may have been applied, as after a timeout
 *   <li> {@link java.io.IOException} if the state store could not save it, or its disk has hung for about 8 s: the
 *       write has taken place and spreads
 * </ul>
 *
 * <p>Each of these is a {@link HearsayFailure}. If a codec throws while it encodes, nothing is written.
 *
 * <p>There is no compare-and-set. To keep concurrent changes, use a set, a counter or a register. Keep what must be unique
 * in a database.
 *
 * <p>A read throws {@link IllegalArgumentException} if its codec cannot decode one of the values. Watchers skip such a
 * value, and the member raises the condition {@code values_unreadable}.
 */
public interface State {

    /** How long the writes of {@code confirmedBy} and {@code confirmedByAll} wait by default: 30 s, which is enough to detect that a member has failed. */
    Duration CONFIRM_TIMEOUT = Duration.ofSeconds(30);

    /** Like {@link #confirmedBy(int, Duration)}, with this view's timeout, by default {@link #CONFIRM_TIMEOUT}. */
    State confirmedBy(int members);

    /**
     * Returns a view of this state whose writes complete only when that many other members have confirmed them. A member
     * confirms once its readers see the write and its state store, if any, has it. Members in another zone are asked
     * first, and a member that does not answer is passed over. That includes per-member values and imports. Reads and
     * watches are unchanged.
     *
     * <p>A write fails with {@link UnconfirmedWriteException} if too few members are live or have room, or at the timeout.
     * So unlike the default, {@code confirmedBy(1)} never completes with one copy. This is not consensus: both sides of
     * a network partition can confirm writes.
     *
     * <p>This method and {@link #confirmedByAll(Duration)} combine in either order, and a write then waits for both. A later
     * number or timeout replaces an earlier one.
     *
     * @param members how many, not counting this member; 0 for unconfirmed writes, even after {@code confirmedByAll}
     * @param timeout for each write, and for each 64 KiB of a {@code putAll} or {@code clear}
     * @throws IllegalArgumentException if the number is negative, or the timeout is not positive or exceeds a day
     */
    State confirmedBy(int members, Duration timeout);

    /** Like {@link #confirmedByAll(Duration)}, with this view's timeout, by default {@link #CONFIRM_TIMEOUT}. */
    State confirmedByAll();

    /**
     * Like {@link #confirmedBy(int, Duration)}, but waits for all live members that share state, so that a later read at
     * any of them sees the write. A member that does not answer delays the write until it is declared failed. A flapping
     * member counts as live while it is {@linkplain ClusterMember#damped suppressed for flapping}. A member that has
     * never been ready cannot fail the write for lack of room: it catches up before its first read.
     *
     * <p>If no other member is live, the write completes only where one of the default view would.
     */
    State confirmedByAll(Duration timeout);

    /**
     * Sets a per-member value (a fact) of this member, in place of an earlier one with the same key. It is among the
     * {@link #liveFacts} while this process is a live member. A {@link #snapshot} shows it for up to an hour longer.
     */
    CompletableFuture<Void> fact(String key, byte[] value);

    /** Deletes a per-member value of this member. */
    CompletableFuture<Void> removeFact(String key);

    /** Returns the per-member values with this key, as values of a type. */
    <V> MemberValue<V> memberValue(String key, Codec<V> codec);

    /**
     * Returns the map with this name. Of two values for one key, the later one stays (last writer wins, by hybrid
     * logical clocks).
     */
    <V> SharedMap<V> map(String name, Codec<V> codec);

    /** Returns the set with this name. An element that one member adds while another removes it stays (add wins). */
    <E> SharedSet<E> set(String name, Codec<E> codec);

    /** Returns the counter with this name. */
    SharedCounter counter(String name);

    /**
     * Returns the register with this name. Values that members have set without knowing of each other stand side by
     * side.
     */
    <V> SharedRegister<V> register(String name, Codec<V> codec);

    /** Returns the whole state at this moment, for reads that must fit together. Immutable; nothing is copied. */
    StateView snapshot();

    /**
     * Subscribes to all changes from now on, this member's own included. The listener hears them one at a time, in the
     * order in which this member learnt of them, on the application's executor. A slow listener delays only itself.
     * Once {@value Cluster.Listener#MAX_PENDING} changes wait for it, it gets only the latest of each key's further changes,
     * deletions included, and {@link StateListener#onGap} counts the skipped ones. An expiry is reported as a deletion,
     * when readers stop seeing the value.
     */
    Subscription watch(StateListener listener);

    /**
     * Like {@link #watch}, but first reports each current value as a change without a {@code before}. No change is missed or
     * repeated between the contents and the changes that follow.
     */
    Subscription watchWithContents(StateListener listener);

    /**
     * Returns the per-member values of the live members, this one included, ordered by member and key. A member's
     * values disappear from the result when the member leaves, fails or restarts. The list is immutable.
     *
     * @param prefix how the keys begin; empty for all
     */
    List<MemberFact> liveFacts(String prefix);

    /**
     * Gives the listener the {@link #liveFacts}, at first and after each change, on the application's executor. A slow
     * listener skips to the latest list. After a list of more than 1,000 values, the next waits 50 ms for each
     * thousand.
     */
    Subscription watchLiveFacts(String prefix, Consumer<List<MemberFact>> listener);

    /** A map that all members share. */
    interface SharedMap<V> {
        /**
         * Returns the value of a key, or null if there is none.
         *
         * @throws IllegalArgumentException if the codec does not understand the value
         * @throws IllegalStateException instead of returning null, if this member is full and may have refused the value
         */
        @Nullable V get(String key);

        /** Returns a copy of all keys and values, ordered by key. */
        SortedMap<String, V> all();

        /** Returns the number of keys. */
        int size();

        /** Sets the value of a key. */
        default CompletableFuture<Void> put(String key, V value) {
            return put(key, value, Duration.ZERO);
        }

        /** Sets the value of a key for this time, after which it is gone on all members; zero for good. */
        CompletableFuture<Void> put(String key, V value, Duration timeToLive);

        /** Sets the values of many keys for good; see {@link #putAll(Map, Duration)}. */
        default CompletableFuture<Void> putAll(Map<String, ? extends V> values) {
            return putAll(values, Duration.ZERO);
        }

        /**
         * Sets the values of many keys, as fast as this member may send them. The calling thread encodes them all, and
         * may then change the map. If a key or a value is too long, nothing is written.
         *
         * <p>It is not atomic. The keys are written in the map's order, and other writes may come in between, so wait
         * for it before writing one of its keys again. If it fails otherwise or is cancelled, the keys written so far stay.
         *
         * @param timeToLive of each value, from when it is written; zero for good
         */
        CompletableFuture<Void> putAll(Map<String, ? extends V> values, Duration timeToLive);

        /**
         * Removes a key. Completes with whether it was here. It also removes an earlier value that has yet to arrive,
         * and so always leaves a tombstone. At a member that has refused the value for want of room, it completes with
         * false, and still removes the key at the other members.
         */
        CompletableFuture<Boolean> remove(String key);

        /**
         * Deletes the map: removes all values that this member has. A later value stays, even if it was written before
         * this call and is still on its way. Like {@link #putAll}, it is paced and not atomic.
         */
        CompletableFuture<Void> clear();

        /**
         * Subscribes to this map's changes from now on, as {@link State#watch} does. The listener gets the key and the new
         * value, which is empty after a removal or an expiry. A value that the codec cannot read is logged and skipped. A slow listener may
         * skip values of a key, but always gets the latest.
         */
        Subscription watch(BiConsumer<String, Optional<V>> listener);

        /** Like {@link #watch}, but begins with the map's current keys and values. */
        Subscription watchWithContents(BiConsumer<String, Optional<V>> listener);
    }

    /**
     * A set that all members share. Two elements are equal if this codec gives them equal bytes, even if another release
     * has stored other bytes. To find those, a member decodes each element once for each codec, so reuse the codec.
     */
    interface SharedSet<E> {
        /** Returns whether the set has this element. */
        boolean contains(E element);

        /** Returns a copy of all elements, ordered by their bytes. */
        List<E> all();

        /** Returns the number of elements. */
        int size();

        /** Adds an element. */
        default CompletableFuture<Void> add(E element) {
            return add(element, Duration.ZERO);
        }

        /** Adds an element for this time; zero for good. */
        CompletableFuture<Void> add(E element, Duration timeToLive);

        /** Removes the additions of an element that have arrived here. Completes with whether there were any. */
        CompletableFuture<Boolean> remove(E element);

        /**
         * Deletes the set: removes all additions that this member has. One that is still on its way stays. It is
         * paced and not atomic.
         */
        CompletableFuture<Void> clear();
    }

    /** A counter that all members share. */
    interface SharedCounter {
        /** Returns the sum of what all members have counted, as far as this member knows. */
        long value();

        /**
         * Adds an amount, which may be negative. Completes with the new value on this member. A member that lacks its cluster's
         * data counts the amount too, but waits for that data.
         */
        default CompletableFuture<Long> add(long amount) {
            return add(amount, Duration.ZERO);
        }

        /**
         * Adds an amount, which may be negative, and keeps the counter for at least this time; zero for good. All additions
         * with a time to live expire together, when no member has renewed the counter. If several processes have added,
         * that can be up to a sixteenth later.
         *
         * <p>A member renews only the counts that it has received, so in a network partition each side's own additions
         * expire by themselves.
         */
        CompletableFuture<Long> add(long amount, Duration timeToLive);

        /**
         * Deletes the counter: removes the counts that this member has. Additions that are concurrent, or still on their way,
         * stay. To report and reset a count without missing an addition, subtract the value that you have read instead.
         */
        CompletableFuture<Void> clear();
    }

    /** A register that all members share. */
    interface SharedRegister<V> {
        /**
         * Returns the values: none if the register is empty, and several if members have set
         * it without knowing of each other.
         */
        List<V> values();

        /**
         * Overwrites all values that this member has when it applies the write, including those that have arrived since the
         * caller's last read. To compute the value from earlier ones, use {@link #update} or {@link #replace}.
         */
        default CompletableFuture<Void> set(V value) {
            return set(value, Duration.ZERO);
        }

        /** Like {@link #set(Object)}, for this time; zero for good. */
        CompletableFuture<Void> set(V value, Duration timeToLive);

        /**
         * Gives the {@link #values} to the function, and replaces exactly those with its result. A value that the function
         * has not seen stays beside the result. Completes with the result.
         *
         * <p>The function runs at most once, and should not block. This process's writes of a register apply in the order of the
         * calls, so the function gets the result of the last. It runs on the calling thread, or on the application's executor if it has to wait.
         * If the function throws or returns null, the future fails and nothing is written. It fails with
         * {@link dev.hearsay.core.state.StateOverrun} if too many updates are waiting: 2 to 4 for each MiB of heap.
         */
        default CompletableFuture<V> update(Function<? super List<V>, ? extends V> function) {
            return update(function, Duration.ZERO);
        }

        /** Like {@link #update(Function)}, with a result that stays for this time; zero for good. */
        CompletableFuture<V> update(Function<? super List<V>, ? extends V> function, Duration timeToLive);

        /** Returns the {@link #values} together with their context, for a later {@link #replace}. */
        RegisterValues<V> read();

        /**
         * Replaces the values of an earlier {@link #read}, and keeps all others beside the new value. The read may have
         * been at another member, but a value that has yet to arrive at this member stays too.
         *
         * @param context of that read. If it is damaged, the future fails with {@link IllegalArgumentException}
         */
        default CompletableFuture<Void> replace(String context, V value) {
            return replace(context, value, Duration.ZERO);
        }

        /** Like {@link #replace(String, Object)}, with a value that stays for this time; zero for good. */
        CompletableFuture<Void> replace(String context, V value, Duration timeToLive);

        /** Removes all values that this member knows. */
        CompletableFuture<Void> clear();
    }

    /**
     * What a register had at one moment.
     *
     * @param values immutable
     * @param context names these values for {@link SharedRegister#replace}. An opaque text that is safe in URLs and forms
     * @param <V> the type of the values
     */
    record RegisterValues<V>(List<V> values, String context) {}

    /** A per-member value, which each member states about itself: the {@linkplain State#fact facts} with one key. */
    interface MemberValue<V> {
        /** States this member's value, in place of an earlier one. */
        CompletableFuture<Void> set(V value);

        /** Withdraws this member's value. */
        CompletableFuture<Void> remove();

        /**
         * Returns a copy of the live members' values by member name, this member's included. A value disappears when its member leaves, fails or restarts.
         */
        SortedMap<String, V> all();

        /**
         * Gives the listener {@link #all} values, at first and after each change, on the application's executor. It gets
         * none that the codec cannot decode. A slow listener skips to the latest values.
         */
        Subscription watch(Consumer<SortedMap<String, V>> listener);
    }

    /**
     * Completes once this member has received, for the first time, all that another member had. Reads and lookups of
     * services show it by then. That takes a few round trips after a join. Use a timeout: it stays pending while no
     * other member shares state. It fails with {@link IllegalStateException} when the member closes.
     */
    CompletableFuture<Void> caughtUp();

    /**
     * Compares with that member, and completes once this member has all that the other had at the call. Use it where the first member to
     * answer may be as empty as this one. It keeps trying while the member is live. It fails with {@link IllegalStateException} if the member
     * is not live or shares no state, if this member has to refuse some of its entries, or when this member closes.
     */
    CompletableFuture<Void> caughtUp(String member);

    /** Returns the operations that export this state to a file or stream, and import it again. */
    StateBackup backup();

    /** Returns how long the writes of other members took to arrive here. */
    Propagation propagation();

    /** Returns how this member shares state, and its limits. */
    StateConfig config();

    /**
     * Completes with the last entries from others that this member has refused as invalid, the oldest first, at most
     * {@value dev.hearsay.core.state.Quarantine#KEPT}.
     */
    CompletableFuture<List<QuarantinedEntry>> quarantine();

    /** Returns counters and gauges by name. {@link Cluster#stats()} has them, too, under {@code hearsay.state_...}. */
    Map<String, String> stats();
}
