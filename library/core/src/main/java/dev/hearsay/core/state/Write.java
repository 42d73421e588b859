package dev.hearsay.core.state;

import dev.hearsay.core.Bytes;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An application's change to the shared state. Times to live are in milliseconds; 0 for none. Names of collections have
 * 1 to {@value EntryId#MAX_COLLECTION_BYTES} bytes of UTF-8, keys up to {@value EntryId#MAX_KEY_BYTES}, values up to
 * {@link StateConfig#maxValueBytes}.
 */
public sealed interface Write {
    /** Returns the bytes of the value or element that this write stores, or 0. */
    default int contentBytes() {
        return switch (this) {
            case MapPut put -> put.value.length();
            case Fact fact when fact.value != null -> fact.value.length();
            case SetAdd add -> add.element.length();
            case RegisterSet set -> set.value.length();
            case RegisterReplace replace -> replace.value.length();
            default -> 0;
        };
    }

    /** Sets a fact of this member, or removes it if the value is null. The key must not be empty. */
    record Fact(Bytes key, @Nullable Bytes value) implements Write {}

    /** Sets a key of a map. */
    record MapPut(String map, Bytes key, Bytes value, long ttlMillis) implements Write {}

    /** Removes a key from a map. With {@code evenIfAbsent}, that includes an earlier value that has yet to arrive. */
    record MapRemove(String map, Bytes key, boolean evenIfAbsent) implements Write {
        public MapRemove(String map, Bytes key) {
            this(map, key, false);
        }
    }

    /** Adds an element to a set. */
    record SetAdd(String set, Bytes element, long ttlMillis) implements Write {}

    /** Removes the additions of an element that this node knows of. A concurrent addition elsewhere wins. */
    record SetRemove(String set, Bytes element) implements Write {}

    /** Adds to a counter; a negative amount subtracts. A time to live applies to all that this node has counted. */
    record CounterAdd(String counter, long amount, long ttlMillis) implements Write {}

    /** Sets a register, replacing all values that this node knows of. */
    record RegisterSet(String register, Bytes value, long ttlMillis) implements Write {}

    /** Sets a register in place of the versions with these {@linkplain Entry#writeId ids}. All other values stay, also this node's own. */
    record RegisterReplace(String register, Set<Long> read, Bytes value, long ttlMillis) implements Write {}

    /** Empties a register of all values that this node knows of. */
    record RegisterClear(String register) implements Write {}

    /** Deletes one version. Every later version wins, wherever it was written, but a counter keeps only what was added since. */
    record Delete(Entry version) implements Write {}

    /**
     * Writes entries of a backup again, as {@link RestorePlan} decides. They are valid and within the limits, and include all values of
     * their registers.
     *
     * @param overwrite whether they replace existing values, or only fill in what is missing
     * @param takenMillis when the backup was taken, in milliseconds since 1970
     */
    record Restore(List<Entry> entries, boolean overwrite, long takenMillis) implements Write {}
}
