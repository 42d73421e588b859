package dev.hearsay.node.state;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.Codec;
import dev.hearsay.api.MemberFact;
import dev.hearsay.api.State.MemberValue;
import dev.hearsay.api.State.RegisterValues;
import dev.hearsay.api.State.SharedCounter;
import dev.hearsay.api.State.SharedMap;
import dev.hearsay.api.State.SharedRegister;
import dev.hearsay.api.State.SharedSet;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateListener;
import dev.hearsay.api.internal.Encoding;
import dev.hearsay.api.internal.HearsayArgumentException;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.Views;
import dev.hearsay.core.state.Write;
import dev.hearsay.node.state.view.KeyText;
import dev.hearsay.node.text.ControlCharacters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The typed views of shared state. They read what the node has published, and post writes to its loop. */
public final class SharedTypes {
    private SharedTypes() {}

    /** A shared map with values of a type. */
    record TypedMap<V>(NodeSharedState state, StateWriter writer, String name, Codec<V> codec) implements SharedMap<V> {
        TypedMap {
            requireNonNull(name, "name is null");
            requireNonNull(codec, "codec is null");
        }

        @Override
        @SuppressWarnings("unchecked") // The values of Codec.TEXT are strings.
        public @Nullable V get(String key) {
            requireNonNull(key, "key is null");
            Bytes value = state.read(EntryId.first(StateKind.MAP, name, KeyText.bytes(key)));
            if (value == null) {
                return null;
            }
            // Other codecs may change their array, and so need a copy.
            return Codec.TEXT.equals(codec) ? (V) value.text() : codec.decode(value.toArray());
        }

        @Override
        public Subscription watch(BiConsumer<String, Optional<V>> listener) {
            return state.watchers().addForMap(name, false, decoding(listener));
        }

        @Override
        public Subscription watchWithContents(BiConsumer<String, Optional<V>> listener) {
            return state.watchers().addForMap(name, true, decoding(listener));
        }

        private StateListener decoding(BiConsumer<String, Optional<V>> listener) {
            requireNonNull(listener, "listener is null");
            return new StateListener() {
                @Override
                public void onChange(StateChange change) {
                    listener.accept(
                            KeyText.text(change.key()),
                            Optional.ofNullable(state.unreadable().decodeOrThrow(codec, change)));
                }

                // The listener still gets each key's latest value, which is all that it is promised.
                @Override
                public void onGap(long dropped) {}
            };
        }

        @Override
        public SortedMap<String, V> all() {
            SortedMap<String, V> values = new TreeMap<>();
            state.view()
                    .forEach(
                            name,
                            (key, value) -> values.put(
                                    key, decodeOrFail(codec, value, () -> "'" + key + "' in map '" + name + "'")));
            return values;
        }

        @Override
        public int size() {
            return state.view().size(StateKind.MAP, name);
        }

        @Override
        public CompletableFuture<Void> put(String key, V value, Duration timeToLive) {
            requireNonNull(key, "key is null");
            requireNonNull(timeToLive, "timeToLive is null");
            Bytes content = encode(codec, "value", value);
            return writer.write(() -> mapPut(key, content, timeToLive), StateWriter::nothing);
        }

        @Override
        public CompletableFuture<Void> putAll(Map<String, ? extends V> values, Duration timeToLive) {
            requireNonNull(values, "values is null");
            requireNonNull(timeToLive, "timeToLive is null");
            Map<String, Bytes> contents = new LinkedHashMap<>();
            values.forEach(
                    (key, value) -> contents.put(requireNonNull(key, "key is null"), encode(codec, "value", value)));
            return writer.putAll(() -> contents.entrySet().stream()
                    .map(each -> mapPut(each.getKey(), each.getValue(), timeToLive))
                    .toList());
        }

        private Write.MapPut mapPut(String key, Bytes content, Duration timeToLive) {
            return new Write.MapPut(KeyText.name(name), KeyText.bytes(key), content, millis(timeToLive));
        }

        @Override
        public CompletableFuture<Boolean> remove(String key) {
            requireNonNull(key, "key is null");
            return writer.write(
                    writer.needingData(() -> new Write.MapRemove(KeyText.name(name), KeyText.bytes(key), true)),
                    StateWriter::any);
        }

        @Override
        public CompletableFuture<Void> clear() {
            return writer.clear(() -> new Deletions(state, StateKind.MAP, KeyText.name(name)));
        }
    }

    /** A shared set with elements of a type. */
    record TypedSet<E>(NodeSharedState state, StateWriter writer, String name, Codec<E> codec) implements SharedSet<E> {
        TypedSet {
            requireNonNull(name, "name is null");
            requireNonNull(codec, "codec is null");
        }

        @Override
        public boolean contains(E element) {
            Bytes content = encode(codec, "element", element);
            return state.view().contains(name, content.toArray())
                    || !state.setAliases().of(name, codec, content).isEmpty();
        }

        @Override
        public List<E> all() {
            Map<SetElement, E> all = new LinkedHashMap<>();
            for (byte[] stored : state.view().set(name)) {
                // A codec may change its array.
                E element = decodeOrFail(codec, stored.clone(), () -> "an element of set '" + name + "'");
                all.putIfAbsent(SetElement.of(codec, element, Bytes.adopt(stored)), element);
            }
            return new ArrayList<>(all.values());
        }

        @Override
        public int size() {
            return state.setAliases().size(name, codec);
        }

        @Override
        public CompletableFuture<Void> add(E element, Duration timeToLive) {
            requireNonNull(timeToLive, "timeToLive is null");
            Bytes content = encode(codec, "element", element);
            return writer.write(
                    () -> new Write.SetAdd(KeyText.name(name), content, millis(timeToLive)), StateWriter::nothing);
        }

        @Override
        public CompletableFuture<Boolean> remove(E element) {
            Bytes content = encode(codec, "element", element);
            List<Bytes> aliases = state.isReadable() ? state.setAliases().of(name, codec, content) : List.of();
            CompletableFuture<Boolean> removed = removeForm(content);
            for (Bytes alias : aliases) {
                removed = removed.thenCombine(removeForm(alias), Boolean::logicalOr);
            }
            return removed;
        }

        private CompletableFuture<Boolean> removeForm(Bytes content) {
            return writer.write(
                    writer.needingData(() -> new Write.SetRemove(KeyText.name(name), content)), StateWriter::any);
        }

        @Override
        public CompletableFuture<Void> clear() {
            return writer.clear(() -> new Deletions(state, StateKind.SET, KeyText.name(name)));
        }
    }

    /** A shared counter. */
    record TypedCounter(NodeSharedState state, StateWriter writer, String name) implements SharedCounter {
        TypedCounter {
            requireNonNull(name, "name is null");
        }

        @Override
        public long value() {
            return state.view().counter(name);
        }

        @Override
        public CompletableFuture<Long> add(long amount, Duration timeToLive) {
            requireNonNull(timeToLive, "timeToLive is null");
            boolean early = !state.isReadable();
            CompletableFuture<Long> added = writer.write(
                    () -> new Write.CounterAdd(KeyText.name(name), amount, millis(timeToLive)),
                    (entries, shared, now) -> Views.counter(shared.entries(), name, shared.wallMillis(now)));
            // An early addition counts, but its total has to wait for the other members' shares.
            return early ? state.onceReadable(added, this::value) : added;
        }

        @Override
        public CompletableFuture<Void> clear() {
            return writer.clear(() -> new Deletions(state, StateKind.COUNTER, KeyText.name(name)));
        }
    }

    /** A shared register with values of a type. */
    record TypedRegister<V>(NodeSharedState state, StateWriter writer, String name, Codec<V> codec)
            implements SharedRegister<V> {
        TypedRegister {
            requireNonNull(name, "name is null");
            requireNonNull(codec, "codec is null");
        }

        @Override
        public List<V> values() {
            return decode(new ArrayList<>());
        }

        /** Returns the values, and adds the ids of their writes to a collection. */
        private List<V> decode(Collection<Long> writes) {
            List<V> values = new ArrayList<>();
            for (Entry version : state.versions(name)) {
                values.add(decodeOrFail(codec, version.value().toArray(), () -> "a value of register '" + name + "'"));
                writes.add(version.writeId());
            }
            return values;
        }

        @Override
        public RegisterValues<V> read() {
            List<Long> writes = new ArrayList<>();
            List<V> values = decode(writes);
            return new RegisterValues<>(List.copyOf(values), RegisterContext.encode(writes));
        }

        @Override
        public CompletableFuture<Void> replace(String context, V value, Duration timeToLive) {
            requireNonNull(context, "context is null");
            requireNonNull(timeToLive, "timeToLive is null");
            Bytes content = encode(codec, "value", value);
            return inOrder(writer.needingData(() -> replacement(RegisterContext.decode(context), content, timeToLive)));
        }

        @Override
        public CompletableFuture<V> update(Function<? super List<V>, ? extends V> function, Duration timeToLive) {
            requireNonNull(function, "function is null");
            requireNonNull(timeToLive, "timeToLive is null");
            return state.updates().add(name, applied -> {
                Set<Long> read = new HashSet<>();
                V value = function.apply(decode(read));
                Bytes content = encode(codec, "the function's result", value);
                return writer.write(() -> replacement(read, content, timeToLive), (entries, shared, now) -> {
                    applied.run();
                    return value;
                });
            });
        }

        private Write replacement(Set<Long> read, Bytes content, Duration timeToLive) {
            return new Write.RegisterReplace(KeyText.name(name), read, content, millis(timeToLive));
        }

        @Override
        public CompletableFuture<Void> set(V value, Duration timeToLive) {
            requireNonNull(timeToLive, "timeToLive is null");
            Bytes content = encode(codec, "value", value);
            return inOrder(() -> new Write.RegisterSet(KeyText.name(name), content, millis(timeToLive)));
        }

        @Override
        public CompletableFuture<Void> clear() {
            return inOrder(writer.needingData(() -> new Write.RegisterClear(KeyText.name(name))));
        }

        private CompletableFuture<Void> inOrder(Supplier<Write> write) {
            return state.updates()
                    .write(
                            name,
                            applied -> writer.write(write, (entries, shared, now) -> {
                                applied.run();
                                return null;
                            }));
        }
    }

    /** The facts with one key, as values of a type. */
    record TypedFact<V>(NodeSharedState state, StateWriter writer, String key, Codec<V> codec)
            implements MemberValue<V> {
        TypedFact {
            requireNonNull(key, "key is null");
            requireNonNull(codec, "codec is null");
        }

        @Override
        public CompletableFuture<Void> set(V value) {
            return writer.fact(key, encode(codec, "value", value).toArray());
        }

        @Override
        public CompletableFuture<Void> remove() {
            return writer.removeFact(key);
        }

        @Override
        public SortedMap<String, V> all() {
            SortedMap<String, V> values = new TreeMap<>();
            for (MemberFact fact : state.liveFacts(LiveFacts.Keys.only(key))) {
                values.put(fact.member(), decodeOrFail(codec, fact.value().toArray(), () -> describe(fact)));
            }
            return values;
        }

        private String describe(MemberFact fact) {
            return "'" + key + "' of member '" + fact.member() + "'";
        }

        @Override
        public Subscription watch(Consumer<SortedMap<String, V>> listener) {
            requireNonNull(listener, "listener is null");
            return state.facts().watch(LiveFacts.Keys.only(key), facts -> listener.accept(decodeForWatcher(facts)));
        }

        /** A watcher cannot be given a failure, and without its call it would keep members that have gone. */
        private SortedMap<String, V> decodeForWatcher(List<MemberFact> facts) {
            SortedMap<String, V> values = new TreeMap<>();
            for (MemberFact fact : facts) {
                V value = state.unreadable().decodeOrOmit(codec, fact.value().toArray(), () -> describe(fact));
                if (value != null) {
                    values.put(fact.member(), value);
                }
            }
            return values;
        }
    }

    /**
     * Returns the value for a read.
     *
     * @param what names the value in the failure
     * @throws IllegalArgumentException if the codec cannot decode it
     */
    static <V> V decodeOrFail(Codec<V> codec, byte[] bytes, Supplier<String> what) {
        try {
            V value = codec.decode(bytes);
            if (value == null) {
                throw new IllegalArgumentException("the codec returned null");
            }
            return value;
        } catch (IllegalArgumentException e) {
            throw new HearsayArgumentException(
                    Verdict.REFUSED,
                    "the codec cannot decode " + ControlCharacters.escape(what.get())
                            + ": correct the class or codec, or replace the value. Codec.BYTES reads it. "
                            + e.getMessage(),
                    e);
        }
    }

    /**
     * Encodes a value.
     *
     * @param what the name of its parameter, for messages
     * @throws IllegalArgumentException if the codec returns null
     */
    private static <V> Bytes encode(Codec<V> codec, String what, V value) {
        return Bytes.adopt(Encoding.of(codec, requireNonNull(value, () -> what + " is null")));
    }

    /**
     * Converts to milliseconds, rounding up, because 0 means no expiry.
     *
     * @throws IllegalArgumentException if the time is too long
     */
    public static long millis(Duration timeToLive) {
        try {
            long millis = timeToLive.toMillis();
            if (timeToLive.isNegative()) {
                return Math.min(millis, -1);
            }
            return timeToLive.equals(Duration.ofMillis(millis)) ? millis : millis + 1;
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(
                    "time to live of " + timeToLive + " is too long: must be less than 2^63 ms; zero means no expiry",
                    e);
        }
    }
}
