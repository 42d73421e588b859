package dev.hearsay.net.store;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.Page;
import org.jspecify.annotations.Nullable;

/**
 * Reads and verifies all records, because MVStore checks the positions of pages and not their content. It walks the
 * tree first. If that is damaged, it reads by index, so that only the records of damaged pages are lost.
 */
final class RecordReader {
    /** About the smallest size of a compressed record. */
    private static final int LEAST_RECORD_BYTES = 8;

    /** Only a damaged reference that forms a cycle leads deeper. */
    private static final int MAX_DEPTH = 256;

    private final MVMap<byte[], byte[]> map;
    private final long most;
    private final List<Entry> found = new ArrayList<>();
    private long seen;
    private long damaged;
    private String reason = "";

    /** @param fileBytes the file's length, which bounds the number of records even if their count is damaged */
    RecordReader(MVMap<byte[], byte[]> map, long fileBytes) {
        this.map = map;
        this.most = fileBytes / LEAST_RECORD_BYTES;
    }

    /**
     * Returns all intact entries.
     *
     * @throws IllegalStateException if the disk fails to deliver the file
     */
    List<Entry> all() {
        if (!alongTheTree()) {
            placeByPlace();
        }
        return found;
    }

    /** Returns the number of damaged records; at least one if the tree is damaged. */
    long damaged() {
        return damaged;
    }

    /** Returns what was wrong with the first damaged record. */
    String reason() {
        return reason;
    }

    private boolean alongTheTree() {
        try {
            return walk(map.getRootPage(), null, null, 0) && seen == map.sizeAsLong();
        } catch (RuntimeException | AssertionError e) {
            // MVStore may throw anything for a damaged page.
            note(e);
            return false;
        }
    }

    /**
     * Takes the records of a subtree, whose keys must ascend from {@code from} and stay below {@code until}. Returns false
     * if they do not, because a later write would then miss the record that it replaces. A null bound is open.
     */
    private boolean walk(Page<byte[], byte[]> page, byte @Nullable [] from, byte @Nullable [] until, int depth) {
        if (depth > MAX_DEPTH) {
            return false;
        }
        byte[] previous = from;
        for (int i = 0; i < page.getKeyCount(); i++) {
            byte[] key = page.getKey(i);
            boolean ascends = isBefore(previous, key) || (i == 0 && Arrays.equals(from, key));
            if (!ascends || !isBefore(key, until)) {
                return false;
            }
            if (page.isLeaf()) {
                take(key, page.getValue(i));
                seen++;
            } else if (!walk(page.getChildPage(i), previous, key, depth + 1)) {
                return false;
            }
            previous = key;
        }
        return page.isLeaf() || walk(page.getChildPage(page.getKeyCount()), previous, until, depth + 1);
    }

    private boolean isBefore(byte @Nullable [] low, byte @Nullable [] high) {
        return low == null || high == null || map.getKeyType().compare(low, high) < 0;
    }

    private void placeByPlace() {
        damaged = 0;
        long size = Math.min(most, map.sizeAsLong());
        for (long at = 0; at < size; at++) {
            try {
                byte[] key = map.getKey(at);
                byte[] value = key == null ? null : map.get(key);
                if (key != null && value != null) {
                    take(key, value);
                }
            } catch (RuntimeException | AssertionError e) {
                note(e);
            }
        }
        // The walk has taken some of these records already.
        Set<EntryId> ids = new HashSet<>();
        found.removeIf(entry -> !ids.add(entry.id()));
        reason = reason.isEmpty() ? "is out of order in its tree" : reason;
        damaged = Math.max(1, size - found.size());
    }

    private void take(byte[] key, byte[] value) {
        try {
            found.add(EntryRecord.entry(key, value));
        } catch (IllegalArgumentException e) {
            damaged++;
            note(e);
        }
    }

    private void note(Throwable e) {
        if (DiskFault.of(e) != null) {
            throw new IllegalStateException("it cannot be read completely", e);
        }
        reason = reason.isEmpty() ? String.valueOf(e.getMessage()) : reason;
    }
}
