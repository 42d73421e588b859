package dev.hearsay.net.store;

import static dev.hearsay.net.store.LogHeader.FRONT;
import static dev.hearsay.net.store.LogRecords.FRAME_BYTES;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.net.store.EntryStore.Marks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes every change to a log's bytes, in an order that survives a kill or a power cut at any point:
 *
 * <ol>
 *   <li>The header names only what the disk has, and the two copies are never in flight together.
 *   <li>Space is reused or cut off only when the disk has a header that does not need it.
 *   <li>A position is written twice only after {@link #trim} has removed the first attempt, whose records would be valid.
 * </ol>
 *
 * <p>After any failure, call {@link #trim} before anything else, or replace a log that {@link #hasLostWrites}.
 */
final class LogFile {
    private static final int BUFFER_BYTES = 64 << 10;

    /** At most this many steps wait for a sync, or are cut off at once, so that neither takes long. */
    static final int MAX_STEPS = 16;

    /** The limit advances by this fraction of the log's length, because each advance costs syncs. */
    private static final int GROWTH_DIVISOR = 8;

    private static final long NO_LIMIT = Long.MAX_VALUE;

    private final RawFile file;
    private final int step;
    private final long salt;
    private long shift;
    private long fileLength;

    /** The length beyond which the file could not grow although the disk has free space, as under a quota. */
    private long refusedAt = NO_LIMIT;

    // Positions, in ascending order. See LogHeader.
    private long start;
    private long synced;
    private long end;
    private long limit;

    private long round;

    private @Nullable LogHeader headerOnDisk;
    private long unsyncedBytes;
    private boolean lostWrites;

    /** How many bytes of the log have been copied to the front. */
    private long copied;

    private ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);

    /** The position of the buffer's first byte. */
    private long bufferAt;

    /**
     * Continues a log that was read up to {@code end}. Call {@link #trim} first.
     *
     * @param step the least number of bytes by which the file grows
     */
    LogFile(RawFile file, int step, LogHeader header, long end) throws IOException {
        this.file = file;
        this.step = step;
        this.salt = header.salt();
        this.shift = header.shift();
        this.fileLength = file.length();
        this.start = header.start();
        this.synced = header.synced();
        this.end = end;
        this.limit = header.limit();
        this.round = Math.min(header.round(), end);
    }

    /** Writes a new log at an offset behind the file's content, which stays in force until {@link #trim} replaces the header. */
    static LogFile draft(RawFile file, int step, long offset, List<Entry> entries, Marks marks) throws IOException {
        LogHeader header = new LogHeader(new SecureRandom().nextLong(), Math.max(FRONT, offset), 0, 0, NO_LIMIT, 0);
        LogFile draft = new LogFile(file, step, header, 0);
        // A new file gets its header first, or a kill would leave a file that looks damaged.
        if (offset > 0 || !entries.isEmpty()) {
            draft.append(entries, List.of(), marks, true);
        }
        return draft;
    }

    /**
     * Appends a batch.
     *
     * @param marks null if they have not changed
     * @param durable whether to wait for the disk
     */
    void append(List<Entry> puts, List<EntryId> drops, @Nullable Marks marks, boolean durable) throws IOException {
        buffer.clear();
        bufferAt = end;
        int left = puts.size() + drops.size() + (marks == null ? 0 : 1);
        if (marks != null) {
            int record = begin(LogRecords.MARKS, --left == 0, LogRecords.marksBytes(marks));
            LogRecords.writeMarks(marks, buffer);
            seal(record);
        }
        for (Entry entry : puts) {
            int record = begin(LogRecords.PUT, --left == 0, EntryRecord.bytes(entry));
            EntryRecord.write(entry, buffer);
            seal(record);
        }
        for (EntryId id : drops) {
            int record = begin(LogRecords.DROP, --left == 0, EntryRecord.bytes(id));
            EntryRecord.write(id, buffer);
            seal(record);
        }
        long batchEnd = bufferAt + buffer.position();
        int record = begin(LogRecords.END, false, Long.BYTES);
        buffer.putLong(synced);
        seal(record);
        flush();
        if (durable) {
            sync();
            synced = batchEnd;
        }
        end = batchEnd;
    }

    /** Begins a record, and returns its index in the buffer. */
    private int begin(int type, boolean commits, int contentBytes) throws IOException {
        int length = 1 + contentBytes;
        if (buffer.remaining() < FRAME_BYTES + length) {
            flush();
            if (buffer.capacity() < FRAME_BYTES + length) {
                buffer = ByteBuffer.allocate(FRAME_BYTES + length + BUFFER_BYTES);
            }
        }
        int index = buffer.position();
        buffer.putInt(length)
                .putInt(LogRecords.tag(salt, bufferAt + index, length))
                .putInt(0);
        buffer.put((byte) (commits ? type | LogRecords.COMMIT : type));
        return index;
    }

    private void seal(int index) {
        buffer.putInt(
                index + LogRecords.CHECKSUM_AT, LogRecords.checksum(buffer, index + FRAME_BYTES, buffer.getInt(index)));
    }

    private void flush() throws IOException {
        long next = bufferAt + buffer.position();
        if (next > limit) {
            advanceLimit(next);
        }
        write(buffer.flip(), bufferAt + shift);
        buffer.clear();
        bufferAt = next;
    }

    private void advanceLimit(long needed) throws IOException {
        long wanted = needed + stride();
        allocate(needed + shift);
        limit = Math.min(wanted, fileLength - shift);
        checkpoint();
    }

    /**
     * Makes the file at least that long, and a stride longer if the disk can spare that. The zeros keep other programs
     * from taking the space, and a later sync need not record a new length. A failure gives back what it took, and needs
     * no {@link #trim}.
     */
    void allocate(long length) throws IOException {
        if (fileLength < length) {
            extend(length);
            addStride(length);
        }
    }

    /** Allocates room that a write can do without, and returns whether the file has it. Never fills a disk in vain. */
    boolean reserve(long length) {
        if (fileLength < length && length <= reachableLength() && tryExtend(length)) {
            addStride(length);
        }
        return fileLength >= length;
    }

    private void addStride(long length) {
        if (length + 2 * stride() <= reachableLength()) {
            tryExtend(length + stride());
        }
    }

    private boolean tryExtend(long length) {
        try {
            extend(length);
            return true;
        } catch (IOException full) {
            return false;
        }
    }

    private void extend(long length) throws IOException {
        long before = fileLength;
        ByteBuffer zeros = ByteBuffer.allocate(LogHeader.SECOND_COPY);
        try {
            while (fileLength < length) {
                write(zeros.clear().limit(zeros.capacity() - (int) (fileLength % zeros.capacity())), fileLength);
            }
        } catch (IOException full) {
            long reached = fileLength;
            truncate(before);
            refusedAt = file.freeBytes() >= reached - before + zeros.capacity() ? reached : NO_LIMIT;
            throw full;
        }
        if (fileLength > refusedAt) {
            forgetRefusal();
        }
    }

    /** Returns the length to which the file can probably grow. */
    long reachableLength() {
        return fileLength + Math.max(0, Math.min(refusedAt - fileLength, file.freeBytes()));
    }

    /** Lets {@link #reserve} ask the disk again. */
    void forgetRefusal() {
        refusedAt = NO_LIMIT;
    }

    private long stride() {
        return Math.max(step, Math.min(maxStride(), (end - start) / GROWTH_DIVISOR));
    }

    /** Syncs the records, and then brings the header up to date. */
    void checkpoint() throws IOException {
        LogHeader header = new LogHeader(salt, shift, start, end, limit, round);
        if (header.equals(headerOnDisk)) {
            return;
        }
        headerOnDisk = null;
        sync();
        write(header.encode(file.token()), 0);
        sync();
        write(header.encode(file.token()), LogHeader.SECOND_COPY);
        sync();
        headerOnDisk = header;
    }

    /** Cuts off all that follows the last batch. */
    void trim() throws IOException {
        limit = end;
        checkpoint();
        if (file.length() > end + shift) {
            truncate(end + shift);
            sync();
        }
    }

    /** Notes in the header that the live entries are repeated from here on, so that a restart can go on with that. */
    void beginRound() throws IOException {
        round = end;
        checkpoint();
    }

    boolean isInRound() {
        return round > start;
    }

    /** Gives up the records before the round. */
    void endRound() throws IOException {
        start = round;
        copied = 0;
        checkpoint();
    }

    /** Returns the offset at which the log starts, or will after the round. */
    long nextStartOffset() {
        return Math.max(start, round) + shift;
    }

    /** Returns whether the unused space before the log can hold the log. */
    boolean fitsInFront() {
        long gap = start + shift - FRONT;
        return gap > 0 && gap >= end - start;
    }

    /** Copies a slice of a log that {@link #fitsInFront}. After the last slice, the copy is the log. */
    void moveToFront(long slice) throws IOException {
        long until = Math.min(end - start, copied + slice);
        // A power cut may undo an unsynced record and keep its copy, which the next move could revive.
        if (start + until > synced || unsyncedBytes > maxStride()) {
            sync();
        }
        while (copied < until) {
            int length = (int) Math.min(buffer.capacity(), until - copied);
            write(file.read(buffer.clear().limit(length), start + shift + copied), FRONT + copied);
            copied += length;
        }
        if (copied == end - start) {
            // If this sync fails, the log must stay where it is.
            sync();
            shift = FRONT - start;
            limit = end;
            checkpoint();
        }
    }

    /** Cuts off some unused space beyond a length, and returns whether there was any. */
    boolean shrinkTowards(long length) throws IOException {
        long least = Math.max(length + stride(), limit + shift);
        if (fileLength <= least + step) {
            return false;
        }
        truncate(Math.max(least, fileLength - maxStride()));
        return true;
    }

    private long maxStride() {
        return (long) MAX_STEPS * step;
    }

    private void write(ByteBuffer bytes, long offset) throws IOException {
        file.write(bytes, offset);
        unsyncedBytes += bytes.limit();
        fileLength = Math.max(fileLength, offset + bytes.limit());
    }

    private void truncate(long length) throws IOException {
        fileLength = length;
        file.truncate(length);
    }

    private void sync() throws IOException {
        try {
            file.sync();
        } catch (IOException e) {
            lostWrites |= synced < end;
            copied = 0;
            throw e;
        }
        synced = end;
        unsyncedBytes = 0;
    }

    /**
     * Writes the batches that a failed sync may have discarded once more, in place, which needs no room. Returns false
     * if the system's cache has lost them too.
     */
    boolean restoreLostWrites() throws IOException {
        for (long at = synced; at < end; at += buffer.limit()) {
            buffer.clear().limit((int) Math.min(buffer.capacity(), end - at));
            write(file.read(buffer, at + shift), at + shift);
        }
        LogReader.Replay found = LogReader.read(file, new LogHeader(salt, shift, synced, end, end, 0));
        lostWrites = found.damaged() > 0 || found.end() < end;
        return !lostWrites;
    }

    /** Returns whether a failed sync may have discarded batches that {@link #append} had accepted. */
    boolean hasLostWrites() {
        return lostWrites;
    }

    /** Returns the offset behind the last batch. */
    long endOffset() {
        return end + shift;
    }

    /** Returns the offset that no record exceeds, not even one of a failed batch. */
    long limitOffset() {
        return limit + shift;
    }

    long fileLength() {
        return fileLength;
    }
}
