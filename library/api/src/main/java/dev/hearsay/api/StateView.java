package dev.hearsay.api;

import dev.hearsay.core.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * The shared state as one member knows it, in bytes. Results are copies. If the member was refusing other members' values for
 * want of room, {@link #mapValue}, {@link #contains} and {@link #register} throw {@link IllegalStateException} instead of
 * finding nothing.
 */
public interface StateView {
    /** Returns what a member states about itself, by key; empty if that is nothing or the member is unknown. */
    SortedMap<String, byte[]> facts(String member);

    /**
     * Returns the names of all collections of a type that have content; for per-member values, the names of members.
     */
    SortedSet<String> names(StateType type);

    /** Returns the value of a key in a map. */
    Optional<byte[]> mapValue(String map, String key);

    /** Returns all keys and values of a map. */
    SortedMap<String, byte[]> map(String name);

    /** Returns the elements of a set, ordered by their bytes. */
    List<byte[]> set(String name);

    /** Returns whether a set has this element. */
    boolean contains(String set, byte[] element);

    /** Returns the value of a counter; 0 if nobody has counted. */
    long counter(String name);

    /** Returns the values of a register. */
    List<byte[]> register(String name);

    /**
     * Returns part of a map, of a set or of one member's per-member values, in the order of the keys' bytes. The cost
     * depends on what is returned, not on the size of the collection; for per-member values, on how many the member
     * has.
     *
     * @param type {@link StateType#MAP}, {@link StateType#SET} or {@link StateType#FACT}
     * @param prefix how the keys begin; empty for all
     * @param after where the previous page ended: only later keys are returned; null for the first page
     * @param limit the greatest number of items
     * @throws IllegalArgumentException for another type
     */
    List<Item> page(StateType type, String collection, Bytes prefix, @Nullable Bytes after, int limit);

    /**
     * An item of a collection.
     *
     * @param key the key, or the element of a set
     * @param value the value; empty for an element of a set
     */
    record Item(Bytes key, Bytes value) {}

    /**
     * Returns the number of keys and elements in all collections, per-member values, counters and registers included.
     */
    int size();
}
