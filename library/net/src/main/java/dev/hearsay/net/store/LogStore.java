package dev.hearsay.net.store;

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
 *   <li>It <em>repeats</em> all live entries at the end, which makes everything before them unused.
 *   <li>It <em>moves</em> the remaining log to the front of the file.
 *   <li>It <em>shrinks</em> the file. A busy store keeps the space that the next round will need.
 * </ol>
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

    private static final int NOT_REPEATING = -1;

    private static final Logger log = LoggerFactory.getLogger(LogStore.class);

    private final RawFile file;
    private final boolean sync;
    private final int step;
    private final LiveEntries live;
    private LogFile records;
    private Marks marks;

    /** Whether the file may hold the remains of a failure. */
    private boolean needsRecovery;

    /** The slots below this number have yet to be repeated. */
    private int unrepeated = NOT_REPEATING;

    private long repeatedFrom;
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
        while (records.fileLength() > allowedBytes(PEAK_FACTOR)) {
            if (!compact()) {
                return;
            }
        }
    }

    @Override
    public void write(Map<EntryId, Optional<Entry>> changes, Marks written) throws IOException {
        List<Entry> puts = new ArrayList<>(changes.size());
        List<EntryId> drops = new ArrayList<>();
        changes.forEach((id, entry) -> entry.ifPresentOrElse(puts::add, () -> drops.add(id)));
        try {
            recover();
            long before = records.end();
            records.append(puts, drops, written.equals(marks) ? null : written, sync);
            writtenSinceSlice += records.end() - before;
            writtenSinceTidy += records.end() - before;
        } catch (IOException e) {
            needsRecovery = true;
            throw new IOException("the state store " + file + " could not be written: " + StoreErrors.reason(e), e);
        }
        puts.forEach(live::put);
        drops.forEach(live::drop);
        marks = written;
    }

    private void recover() throws IOException {
        if (!needsRecovery) {
            return;
        }
        if (records.hasLostWrites()) {
            records = LogFile.draft(file, step, live.slots(), marks);
            unrepeated = NOT_REPEATING;
        }
        records.trim();
        needsRecovery = false;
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
            if (unrepeated != NOT_REPEATING) {
                repeat(slice);
            } else if (records.fitsInFront()) {
                records.moveToFront(slice);
            } else if (records.endOffset() > allowedBytes(DUE_FACTOR)) {
                beginRepeating();
            } else {
                return records.shrinkTowards(isBusy() ? allowedBytes(PEAK_FACTOR) : 0);
            }
        } catch (IOException e) {
            needsRecovery = true;
            pause(StoreErrors.reason(e));
        }
        return !paused;
    }

    private boolean isBusy() {
        return wasBusy || writtenSinceTidy > step;
    }

    /** A busy store tolerates more garbage, or a small state would be compacted many times a second. */
    private long allowedBytes(int factor) {
        long slack = isBusy() ? (long) LogFile.MAX_STEPS * step : step;
        return LogHeader.FRONT + factor * (live.bytes() + LogRecords.marksBytes(marks)) + slack;
    }

    @Override
    public long missingBytes() {
        if (records.endOffset() <= allowedBytes(DUE_FACTOR) || records.fitsInFront()) {
            return 0;
        }
        long growth = records.endOffset() + live.bytes() + step - records.fileLength();
        return growth <= 0 ? 0 : Math.max(0, growth - file.freeBytes());
    }

    private void beginRepeating() {
        long missing = missingBytes();
        if (missing > 0) {
            // An attempt would take the room that writes and deletions still have.
            pause("the disk needs " + missing + " more free bytes");
        } else {
            unrepeated = live.slots().size();
            repeatedFrom = records.end();
        }
    }

    private void repeat(long slice) throws IOException {
        List<Entry> slots = live.slots();
        int until = Math.min(unrepeated, slots.size());
        int from = until;
        for (long bytes = 0; from > 0 && bytes < slice; ) {
            bytes += LogRecords.recordBytes(slots.get(--from));
        }
        records.append(slots.subList(from, until), List.of(), from == 0 ? marks : null, false);
        unrepeated = from;
        if (from == 0) {
            unrepeated = NOT_REPEATING;
            records.startAt(repeatedFrom);
            pauseLogged = false;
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
        try {
            recover();
            records.checkpoint();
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
            records.trim();
            file.sync();
        } catch (IOException e) {
            log.warn("state store {}: could not be closed cleanly: {}", file, StoreErrors.reason(e));
        }
    }
}
