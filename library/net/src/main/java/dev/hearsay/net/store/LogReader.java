package dev.hearsay.net.store;

import static dev.hearsay.net.store.LogRecords.FRAME_BYTES;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.net.store.EntryStore.Marks;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Replays a log, and never writes. Bytes that are no record form a <em>hole</em>, behind which the search goes on.
 *
 * <ul>
 *   <li>A hole among synced records is damage, and costs only those records.
 *   <li>A later hole ends the log at the last complete batch, because a power cut may have kept any part of the rest.
 *   <li>A kill leaves no record behind a hole, so only such a record makes a later hole count as damage.
 * </ul>
 */
final class LogReader {
    private static final int WINDOW_BYTES = 256 << 10;

    /**
     * What a log holds.
     *
     * @param end the position behind the last record that was applied
     * @param damaged the number of damaged places
     */
    record Replay(LiveEntries live, Marks marks, long end, long damaged) {}

    private final RawFile file;
    private final LogHeader header;
    private final long stop;
    private final EntryRecord decoder = new EntryRecord();
    private final LiveEntries live = new LiveEntries();
    private final List<Runnable> batch = new ArrayList<>();
    private Marks marks = Marks.NONE;
    private long syncedByEndRecord;
    private ByteBuffer window = ByteBuffer.allocate(0);
    private long windowAt;

    private LogReader(RawFile file, LogHeader header) throws IOException {
        this.file = file;
        this.header = header;
        this.stop = Math.max(header.start(), Math.min(header.limit(), file.length() - header.shift()));
    }

    static Replay read(RawFile file, LogHeader header) throws IOException {
        LogReader reader = new LogReader(file, header);
        Replay replay = reader.replay(header.synced());
        // A hole that looked like a torn write can turn out to lie among synced records. Applying a record twice is
        // harmless.
        return replay.end() < reader.syncedByEndRecord ? reader.replay(reader.syncedByEndRecord) : replay;
    }

    private Replay replay(long synced) throws IOException {
        batch.clear();
        long holes = 0;
        boolean torn = false;
        long end = header.start();
        long expected = end;
        for (long at = end; at + FRAME_BYTES < stop; ) {
            ByteBuffer body = bodyAt(at);
            if (body == null || !decode(body, at)) {
                at++;
                continue;
            }
            if (at != expected) {
                holes++;
                torn |= at > synced;
            }
            at += FRAME_BYTES + body.limit();
            // An end record before other records stands where a write was lost, so it is part of a hole.
            if (body.get(0) != LogRecords.END) {
                expected = at;
                if (at <= synced || (!torn && (body.get(0) & LogRecords.COMMIT) != 0)) {
                    batch.forEach(Runnable::run);
                    batch.clear();
                    end = at;
                }
            }
        }
        boolean endMissing = stop < header.limit() || (end < synced && holes == 0);
        return new Replay(live, marks, end, holes + (endMissing ? 1 : 0));
    }

    /** Adds a record to the batch, and returns whether its body is well formed. */
    private boolean decode(ByteBuffer body, long at) {
        boolean stale = header.round() > header.start() && at < header.round();
        try {
            switch (body.get()) {
                case LogRecords.PUT, LogRecords.PUT | LogRecords.COMMIT -> {
                    Entry entry = decoder.readVersion(decoder.readId(body), body);
                    batch.add(() -> live.put(entry, stale));
                }
                case LogRecords.DROP, LogRecords.DROP | LogRecords.COMMIT -> {
                    EntryId id = decoder.readId(body);
                    batch.add(() -> live.drop(id));
                }
                case LogRecords.MARKS, LogRecords.MARKS | LogRecords.COMMIT -> {
                    Marks read = LogRecords.readMarks(body);
                    batch.add(() -> {
                        marks = read;
                        live.hasStaleMarks = stale;
                    });
                }
                case LogRecords.END -> syncedByEndRecord = Math.max(syncedByEndRecord, body.getLong());
                default -> {
                    return false;
                }
            }
            return true;
        } catch (IllegalArgumentException | BufferUnderflowException e) {
            return false;
        }
    }

    /** Returns the body of the intact record at a position, or null. */
    private @Nullable ByteBuffer bodyAt(long at) throws IOException {
        int index = load(at, FRAME_BYTES);
        int length = window.getInt(index);
        if (length < 1
                || length > Math.min(Integer.MAX_VALUE, stop - at) - FRAME_BYTES
                || window.getInt(index + LogRecords.TAG_AT) != LogRecords.tag(header.salt(), at, length)) {
            return null;
        }
        index = load(at, FRAME_BYTES + length);
        int checksum = LogRecords.checksum(window, index + FRAME_BYTES, length);
        return window.getInt(index + LogRecords.CHECKSUM_AT) == checksum
                ? window.slice(index + FRAME_BYTES, length)
                : null;
    }

    /** Moves the window over a range, and returns the range's index in the window. */
    private int load(long at, int length) throws IOException {
        if (at < windowAt || at + length > windowAt + window.limit()) {
            int size = (int) Math.min(Math.max(WINDOW_BYTES, length), stop - at);
            window = size > window.capacity() ? ByteBuffer.allocate(size) : window;
            file.read(window.clear().limit(size), at + header.shift());
            windowAt = at;
        }
        return (int) (at - windowAt);
    }
}
