package dev.hearsay.experiment.workload;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.StateType;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The smallest thing in shared state that changes by itself, with all operations on it. Each kind knows how the public API
 * reads and writes it, and which operations the manual lets replace a write.
 */
abstract class DataCell {
    private static final Codec<Integer> NUMBER = padded(Integer.BYTES);

    final StateType type;
    final String collection;
    final String key;
    final List<DataOperation> history = new ArrayList<>();

    /** Whether an operation is waiting for its result. Only one does at a time. */
    boolean busy;

    DataCell(StateType type, String collection, String key) {
        this.type = type;
        this.collection = collection;
        this.key = key;
    }

    /** Returns the numbers of the writes that a process reads. */
    abstract List<Integer> read(State state);

    abstract CompletableFuture<?> write(State state, int number, Duration ttl);

    abstract CompletableFuture<?> delete(State state);

    /** Returns whether an operation may replace a write, if stamps can be wrong by that many milliseconds. */
    abstract boolean mayReplace(DataOperation operation, DataOperation write, long clockError);

    /** Returns whether a read tells which write it has found. */
    boolean identifiesWrites() {
        return true;
    }

    @Override
    public String toString() {
        return type.text() + " '" + collection + "'" + (key.isEmpty() ? "" : ", key '" + key + "'");
    }

    private static Codec<Integer> padded(int bytes) {
        return Codec.of(
                number -> ByteBuffer.allocate(bytes).putInt(number).array(),
                value -> ByteBuffer.wrap(value).getInt());
    }

    /** A key of a map. The later operation stays, and one that has seen another is later. */
    static final class MapKey extends DataCell {
        /** Stamps count in milliseconds, and many writes in one run into the next. */
        private static final long RESOLUTION_MILLIS = 2;

        private final int bytes;

        MapKey(String map, String key, int bytes) {
            super(StateType.MAP, map, key);
            this.bytes = bytes;
        }

        @Override
        List<Integer> read(State state) {
            Integer number = state.map(collection, NUMBER).get(key);
            return number == null ? List.of() : List.of(number);
        }

        @Override
        CompletableFuture<?> write(State state, int number, Duration ttl) {
            return state.map(collection, padded(bytes)).put(key, number, ttl);
        }

        @Override
        CompletableFuture<?> delete(State state) {
            return state.map(collection, NUMBER).remove(key);
        }

        @Override
        boolean mayReplace(DataOperation operation, DataOperation write, long clockError) {
            return !write.past.get(operation.number) && operation.at + clockError + RESOLUTION_MILLIS >= write.at;
        }
    }

    /** An element of a set. A removal takes only additions that came before it. */
    static final class SetElement extends DataCell {
        SetElement(String set, String element) {
            super(StateType.SET, set, element);
        }

        @Override
        List<Integer> read(State state) {
            return state.set(collection, Codec.TEXT).contains(key) ? List.of(0) : List.of();
        }

        @Override
        CompletableFuture<?> write(State state, int number, Duration ttl) {
            return state.set(collection, Codec.TEXT).add(key, ttl);
        }

        @Override
        CompletableFuture<?> delete(State state) {
            return state.set(collection, Codec.TEXT).remove(key);
        }

        @Override
        boolean mayReplace(DataOperation operation, DataOperation write, long clockError) {
            return operation.at >= write.at;
        }

        @Override
        boolean identifiesWrites() {
            return history.stream().filter(each -> !each.deletes).count() == 1;
        }
    }

    /** A register. An operation replaces exactly the values that it has seen. */
    static final class Register extends DataCell {
        private final int bytes;

        Register(String name, int bytes) {
            super(StateType.REGISTER, name, "");
            this.bytes = bytes;
        }

        @Override
        List<Integer> read(State state) {
            return state.register(collection, NUMBER).values();
        }

        @Override
        CompletableFuture<?> write(State state, int number, Duration ttl) {
            return state.register(collection, padded(bytes)).set(number, ttl);
        }

        @Override
        CompletableFuture<?> delete(State state) {
            return state.register(collection, NUMBER).clear();
        }

        @Override
        boolean mayReplace(DataOperation operation, DataOperation write, long clockError) {
            return operation.observed.contains(write) || operation.readWhileQueued.contains(write);
        }
    }

    /** What one process has added to a counter. Processes count in different bytes of the sum, so a read tells them apart. */
    static final class CounterShare extends DataCell {
        static final int SHARES = 7;
        static final int MAX_ADDITIONS = 255;

        private final int shift;
        private final int sign;

        CounterShare(String counter, int share, boolean down) {
            super(StateType.COUNTER, counter, "");
            this.shift = share * Byte.SIZE;
            this.sign = down ? -1 : 1;
        }

        @Override
        List<Integer> read(State state) {
            int additions = (int) ((sign * state.counter(collection).value()) >>> shift) & MAX_ADDITIONS;
            return additions == 0 ? List.of() : List.of(additions - 1);
        }

        @Override
        CompletableFuture<?> write(State state, int number, Duration ttl) {
            return state.counter(collection).add((long) sign << shift, ttl);
        }

        @Override
        CompletableFuture<?> delete(State state) {
            throw new UnsupportedOperationException("a single share cannot be deleted");
        }

        @Override
        boolean mayReplace(DataOperation operation, DataOperation write, long clockError) {
            return operation.number > write.number;
        }
    }
}
