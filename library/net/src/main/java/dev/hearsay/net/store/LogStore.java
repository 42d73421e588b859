package dev.hearsay.net.store;

import static dev.hearsay.net.store.LogHeader.FRONT;
import static dev.hearsay.net.store.LogRecords.END_BYTES;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores entries in an append-only log, and decides when to compact it. The file is never renamed, so its lock, its
 * links and a mount of the file itself stay valid.
 *
 * <p>Compaction begins when half of the log is garbage, and runs in slices between writes:
 *
 * <ol>
 *   <li>In a <em>round</em>, it repeats all live entries at the end, which makes everything before them unused.
 *   <li>It <em>moves</em> the remaining log to the front of the file.
 *   <li>It <em>shrinks</em> the file. A busy store keeps the space that the next round will need.
 * </ol>
 *
 * <p>The file owns the room to finish a compaction whenever the disk has that room, and compacts at once when it cannot
 * grow. Entries that outgrow half of the disk leave no such room. Batches are then appended until the disk is full,
 * except for a small reserve that only deletions may use.
 */
final class LogStore implements EntryStore {
    /** The least slice of a compaction, and the garbage that is never worth one. About a millisecond of work. */
    static final int STEP_BYTES = 256 << 10;

    /** Compaction handles this many bytes for each byte that is written meanwhile, so it always catches up. */
    private static final int COMPACTION_PACE = 4;

    /** The file's length in multiples of the live data: where compaction begins, and where it ends. */
    private static final int DUE_FACTOR = 2;

    private static final int PEAK_FACTOR = DUE_FACTOR + 1;

    /** Enough to compact a few megabytes without delaying a shutdown. */
    private static final int SLICES_AT_CLOSE = 64;

    /** The file keeps this fraction of the live data for garbage, or a full disk would need a compaction for each write. */
    private static final int GARBAGE_DIVISOR = 8;

    /** The reserve for deletions in a file that cannot be compacted. */
    private static final int DELETION_STEPS = 4;

    private static final Logger log = LoggerFactory.getLogger(LogStore.class);

    private final RawFile file;
    private final boolean sync;
    private final int step;
    private final LiveEntries live;
    private LogFile records;
    private Marks marks;

    /** Whether the file may hold the remains of a failure. */
    private boolean needsRecovery;

    private long writtenSinceSlice;
    private long writtenSinceTidy;

    /** Whether much was written before the last tidying. */
    private boolean wasBusy;

    /** Whether compaction has failed, and waits for the next tidying. */
    private boolean paused;

    private boolean pauseLogged;

    /** @param sync whether each write waits for the disk */
    LogStore(RawFile file, boolean sync, int step, LogFile records, LiveEntries live, Marks marks) {
        this.file = file;
        this.sync = sync;
        this.step = step;
        this.records = records;
        this.live = live;
        this.marks = marks;
    }

    /** Makes the file ready for writes. */
    void start() throws IOException {
        records.trim();
        // Otherwise the file would keep growing under processes that each end before their compaction does.
        for (boolean more = true; more && records.endOffset() > allowedBytes(PEAK_FACTOR); ) {
            more = compact();
        }
        reserveRoom();
    }

    @Override
    public void write(Map<EntryId, Optional<Entry>> changes, Marks written) throws IOException {
        Batch batch = new Batch(changes, written);
        try {
            makeRoomAndWrite(batch);
            file.checkClaim();
        } catch (IOException e) {
            throw new IOException("the state store " + file + " could not be written: " + StoreErrors.reason(e), e);
        }
    }

    private void makeRoomAndWrite(Batch batch) throws IOException {
        recover();
        if (batch.logBytes > logBytes()) {
            records.reserve(lengthWithGarbage(batch.logBytes));
        }
        if (!canAppend(batch) && records.reserve(lengthToCompact())) {
            while (records.isInRound() || records.endOffset() > FRONT + logBytes()) {
                advance(Long.MAX_VALUE / 2, 0);
            }
        }
        long draftOffset = Math.max(records.endOffset() + END_BYTES, FRONT + batch.logBytes);
        if (canAppend(batch)) {
            append(batch);
        } else if (records.reserve(draftOffset + batch.logBytes)) {
            // If the draft's sync fails, it must not take earlier batches with it.
            needsRecovery = true;
            records.checkpoint();
            rewrite(batch, draftOffset);
        } else {
            appendWithoutRoom(batch);
        }
    }

    /** Appends a batch after which no compaction fits, and gives back the space that was kept for one. */
    private void appendWithoutRoom(Batch batch) throws IOException {
        long end = records.endOffset() + batch.bytes;
        try {
            records.allocate(batch.onlyDeletes ? end : end + deletionRoom(step));
        } catch (IOException full) {
            throw StoreErrors.noRoom(full, end + roomBeside(batch.logBytes, step) - records.reachableLength());
        }
        for (boolean more = true; more; ) {
            more = records.shrinkTowards(end + deletionRoom(step));
        }
        append(batch);
    }

    /** Returns whether a compaction fits after the batch, and takes that room. */
    private boolean canAppend(Batch batch) {
        long stale =
                records.isInRound() ? live.sizesWithout(batch.changes.keySet()).stale() : 0;
        return records.reserve(lengthToCompact(batch.bytes, stale, batch.logBytes));
    }

    private void append(Batch batch) throws IOException {
        needsRecovery = true;
        records.append(batch.puts, batch.drops, batch.marks.equals(marks) ? null : batch.marks, sync);
        needsRecovery = false;
        writtenSinceSlice += batch.bytes;
        writtenSinceTidy += batch.bytes;
        apply(batch);
    }

    /** Replaces the log by one that includes the batch, which takes less room than appending a large batch. */
    private void rewrite(Batch batch, long offset) throws IOException {
        List<Entry> entries = new ArrayList<>(batch.puts);
        live.slots().stream()
                .filter(entry -> !batch.changes.containsKey(entry.id()))
                .forEach(entries::add);
        needsRecovery = true;
        records = LogFile.draft(file, step, offset, entries, batch.marks);
        live.setAllStale(false);
        apply(batch);
        records.trim();
        needsRecovery = false;
    }

    private void apply(Batch batch) {
        batch.puts.forEach(entry -> live.put(entry, false));
        batch.drops.forEach(live::drop);
        marks = batch.marks;
    }

    private void recover() throws IOException {
        if (needsRecovery && records.hasLostWrites() && !records.restoreLostWrites()) {
            rewrite(new Batch(Map.of(), marks), records.limitOffset());
        } else if (needsRecovery) {
            records.trim();
            needsRecovery = false;
        }
    }

    @Override
    public boolean compact() {
        long slice = step + COMPACTION_PACE * writtenSinceSlice;
        writtenSinceSlice = 0;
        if (paused) {
            return false;
        }
        try {
            recover();
            return advance(slice, allowedBytes(DUE_FACTOR))
                    || records.shrinkTowards(Math.max(wantedLength(), isBusy() ? allowedBytes(PEAK_FACTOR) : 0));
        } catch (IOException e) {
            pause(StoreErrors.reason(e));
            return false;
        }
    }

    /** Does a slice of a compaction, or begins one if the log ends behind an offset. Returns whether it did either. */
    private boolean advance(long slice, long dueOffset) throws IOException {
        if (!records.isInRound() && !records.fitsInFront() && records.endOffset() <= dueOffset) {
            return false;
        }
        if ((records.isInRound() || !records.fitsInFront()) && !records.reserve(lengthToCompact())) {
            throw new IOException("the file cannot grow by a copy of its entries");
        }
        needsRecovery = true;
        if (records.isInRound()) {
            repeat(live.someStale(slice));
        } else if (records.fitsInFront()) {
            records.moveToFront(slice);
        } else {
            live.setAllStale(true);
            records.beginRound();
        }
        needsRecovery = false;
        return true;
    }

    private void repeat(List<Entry> entries) throws IOException {
        if (!entries.isEmpty() || live.hasStaleMarks) {
            records.append(entries, List.of(), live.hasStaleMarks ? marks : null, false);
            entries.forEach(entry -> live.put(entry, false));
            live.hasStaleMarks = false;
        } else {
            records.endRound();
            pauseLogged = false;
        }
    }

    private boolean isBusy() {
        return wasBusy || writtenSinceTidy > step;
    }

    /** A busy store tolerates more garbage, or a small state would be compacted many times a second. */
    private long allowedBytes(int factor) {
        return FRONT + factor * logBytes() + (isBusy() ? (long) LogFile.MAX_STEPS * step : step);
    }

    private long logBytes() {
        return LogRecords.logBytes(live.sizes().all(), marks);
    }

    private long lengthToCompact() {
        return lengthToCompact(0, live.sizes().stale(), logBytes());
    }

    /** Returns the length in which the log can reach the front after some more bytes, even if the process restarts. */
    private long lengthToCompact(long appended, long stale, long logBytes) {
        long rest = live.hasStaleMarks ? LogRecords.logBytes(stale, marks) - END_BYTES : stale;
        long end = records.endOffset() + appended + rest;
        long start = records.nextStartOffset();
        boolean fitsInFront = end - start <= start - FRONT;
        return end + (fitsInFront ? END_BYTES : logBytes);
    }

    /** Returns the length that holds a log twice, and some garbage. */
    private long lengthWithGarbage(long logBytes) {
        return FRONT + 2 * logBytes + END_BYTES + garbageRoom(logBytes, step);
    }

    static long deletionRoom(int step) {
        return (long) DELETION_STEPS * step;
    }

    private static long garbageRoom(long logBytes, int step) {
        return step + logBytes / GARBAGE_DIVISOR;
    }

    /** Returns the room in which the entries can grow by about a quarter. */
    private static long headroom(long logBytes, int step) {
        return (logBytes + (long) LogFile.MAX_STEPS * step) / 2;
    }

    /** Returns the room that a disk should have beside a log without garbage. */
    static long roomBeside(long logBytes, int step) {
        return logBytes + garbageRoom(logBytes, step) + headroom(logBytes, step);
    }

    /** Returns the length that the file keeps. */
    private long wantedLength() {
        return Math.max(lengthToCompact(), lengthWithGarbage(logBytes()));
    }

    @Override
    public long missingBytes() {
        // Garbage counts only if the file lacks the room to remove it.
        long used = records.fileLength() < lengthToCompact() ? records.endOffset() : FRONT + logBytes();
        return Math.max(0, used + roomBeside(logBytes(), step) - records.reachableLength());
    }

    private void reserveRoom() {
        if (!records.reserve(wantedLength()) && !records.reserve(lengthToCompact())) {
            records.reserve(records.endOffset() + deletionRoom(step));
        }
    }

    private void pause(String reason) {
        paused = true;
        if (!pauseLogged) {
            log.warn("state store {}: compaction is postponed: {}", file, reason);
            pauseLogged = true;
        }
    }

    @Override
    public boolean tidy() {
        wasBusy = writtenSinceTidy > step;
        writtenSinceTidy = 0;
        paused = false;
        records.forgetRefusal();
        try {
            file.checkClaim();
            recover();
            records.checkpoint();
            reserveRoom();
        } catch (IOException e) {
            needsRecovery = true;
            paused = true;
            log.warn(
                    "state store {}: could not be synced, and the member keeps trying: {}",
                    file,
                    StoreErrors.reason(e));
        }
        return needsRecovery || wasBusy || records.endOffset() > allowedBytes(DUE_FACTOR);
    }

    @Override
    public boolean contains(EntryId id) {
        return live.contains(id);
    }

    @Override
    public long bytes() {
        return records.fileLength();
    }

    @Override
    public void close() {
        wasBusy = false;
        writtenSinceTidy = 0;
        for (int slices = 0; slices < SLICES_AT_CLOSE && compact(); ) {
            slices++;
        }
        try (file) {
            recover();
            records.checkpoint();
            file.sync();
        } catch (IOException e) {
            log.warn("state store {}: could not be closed cleanly: {}", file, StoreErrors.reason(e));
        }
    }

    /** Changes, with the room that they take. */
    private final class Batch {
        final Map<EntryId, Optional<Entry>> changes;
        final Marks marks;
        final List<Entry> puts = new ArrayList<>();
        final List<EntryId> drops = new ArrayList<>();
        final boolean onlyDeletes;

        /** At least the length of the records. */
        final long bytes;

        /** The length of a log without garbage after these changes. */
        final long logBytes;

        Batch(Map<EntryId, Optional<Entry>> changes, Marks marks) {
            this.changes = changes;
            this.marks = marks;
            changes.forEach((id, entry) -> entry.ifPresentOrElse(puts::add, () -> drops.add(id)));
            long putBytes = 0;
            boolean deletes = true;
            for (Entry entry : puts) {
                putBytes += LogRecords.recordBytes(entry);
                deletes &= entry.deleted();
            }
            long all = LogRecords.logBytes(putBytes, marks);
            for (EntryId id : drops) {
                all += LogRecords.recordBytes(id);
            }
            onlyDeletes = deletes;
            bytes = all;
            logBytes = LogRecords.logBytes(live.sizesWithout(changes.keySet()).all() + putBytes, marks);
        }
    }
}
