package dev.hearsay.core.state.merge;

import dev.hearsay.core.state.Entry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/** Splits entries into chunks for a stream. */
public final class Chunks {
    /** Approximate size of a chunk. It bounds the memory that one reply takes on each side. */
    public static final int BYTES = 512 << 10;

    private Chunks() {}

    /** Returns as many leading entries as fit into a chunk, but at least one if there are any. */
    public static List<Entry> first(Iterable<Entry> entries) {
        return first(entries, BYTES);
    }

    /** Returns the first chunk for another size than the usual one. */
    public static List<Entry> first(Iterable<Entry> entries, long mostBytes) {
        return first(entries, mostBytes, Entry::bytes);
    }

    static List<Entry> first(Iterable<Entry> entries, long mostBytes, ToLongFunction<Entry> size) {
        List<Entry> chunk = new ArrayList<>();
        long bytes = 0;
        for (Entry entry : entries) {
            bytes += size.applyAsLong(entry);
            if (bytes > mostBytes && !chunk.isEmpty()) {
                return chunk;
            }
            chunk.add(entry);
        }
        return chunk;
    }

    /** Returns a copy of a chunk to send. A packed one is sorted, so that neighbors have much in common. */
    public static List<Entry> toSend(List<Entry> chunk, boolean packed) {
        return packed ? chunk.stream().sorted(Comparator.comparing(Entry::id)).toList() : List.copyOf(chunk);
    }
}
