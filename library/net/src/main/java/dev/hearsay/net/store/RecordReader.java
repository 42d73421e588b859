package dev.hearsay.net.store;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.h2.mvstore.Cursor;
import org.h2.mvstore.MVMap;

/**
 * Reads and verifies all records, because MVStore checks the positions of pages and not their content. It walks the
 * tree first. If that is damaged, it reads by index, so that only the records of damaged pages are lost.
 */
final class RecordReader {
    /** About the smallest size of a compressed record. */
    private static final int LEAST_RECORD_BYTES = 8;

    private final MVMap<byte[], byte[]> map;
    private final long most;
    private final Map<EntryId, Entry> found = new LinkedHashMap<>();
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
        return new ArrayList<>(found.values());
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
        long seen = 0;
        byte[] last = null;
        try {
            Cursor<byte[], byte[]> cursor = map.cursor(null);
            while (cursor.hasNext()) {
                byte[] key = cursor.next();
                byte[] value = cursor.getValue();
                if (last != null && map.getKeyType().compare(last, key) >= 0) {
                    return false;
                }
                if (!Arrays.equals(value, map.get(key))) {
                    return false;
                }
                take(key, value);
                last = key;
                seen++;
            }
            return seen == map.sizeAsLong();
        } catch (RuntimeException | AssertionError e) {
            // MVStore may throw anything for a damaged page.
            note(e);
            return false;
        }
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
        reason = reason.isEmpty() ? "is out of order in its tree" : reason;
        damaged = Math.max(1, size - found.size());
    }

    private void take(byte[] key, byte[] value) {
        try {
            Entry entry = EntryRecord.entry(key, value);
            found.put(entry.id(), entry);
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
