package dev.hearsay.net.store;

import dev.hearsay.net.store.EntryStore.Kept;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;

/** A file in memory. After a power cut, it has what was synced, and any part of the later changes. */
final class ForgetfulDisk implements RawFile {
    private static final int BLOCK = 4096;
    private static final int SECTOR = 512;

    /** Bytes that were written to a place, or a new length if there are none. */
    private record Change(int at, ByteBuffer bytes) {}

    private final List<Change> later = new ArrayList<>();
    private byte[] synced;
    private byte[] cache;

    Runnable afterEachChange = () -> {};

    /** Decides whether a write or sync fails. Such a write leaves a part, and such a sync discards changes, as on Linux. */
    BooleanSupplier fails = () -> false;

    BooleanSupplier skipsSync = () -> false;
    long capacity = Long.MAX_VALUE;

    /** Like the capacity, but the free space does not show it. */
    long quota = Long.MAX_VALUE;

    long bytesWritten;

    ForgetfulDisk(byte[] content) {
        synced = content;
        cache = content.clone();
    }

    /** Opens the store in this file, whose folder takes no copies. */
    StoreFiles.Opened open(boolean sync, int step) {
        try {
            return StoreFiles.open(this, Path.of("no-such-folder", "store"), sync, step);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns what a start finds in a file with that content. */
    static Kept recover(byte[] content) {
        return recover(content, Long.MAX_VALUE);
    }

    static Kept recover(byte[] content, long capacity) {
        ForgetfulDisk disk = new ForgetfulDisk(content);
        disk.capacity = capacity;
        return disk.open(false, SECTOR).kept();
    }

    /** Makes reads return what the disk has, as when the system has evicted its clean pages. */
    void evictCache() {
        cache = Arrays.copyOf(content(Integer.MAX_VALUE, () -> true), cache.length);
    }

    /** Returns what is in the file if the process is killed at this moment. */
    byte[] afterKill() {
        return cache.clone();
    }

    /** Returns what is on the disk if the power fails at this moment. */
    byte[] afterPowerCut(Random random) {
        int percent = random.nextBoolean() ? random.nextInt(101) : 90 + random.nextInt(10);
        return content(random.nextBoolean() ? BLOCK : SECTOR, () -> random.nextInt(100) < percent);
    }

    private byte[] content(int pieceBytes, BooleanSupplier arrives) {
        int size = synced.length;
        int room = later.stream()
                .mapToInt(change -> change.at + change.bytes.limit())
                .reduce(size, Math::max);
        byte[] content = Arrays.copyOf(synced, room);
        for (Change change : later) {
            int end = change.at + change.bytes.limit();
            if (end == change.at && arrives.getAsBoolean()) {
                size = change.at;
                Arrays.fill(content, size, room, (byte) 0);
            }
            for (int at = change.at, piece; at < end; at += piece) {
                piece = Math.min(pieceBytes - at % pieceBytes, end - at);
                if (arrives.getAsBoolean()) {
                    change.bytes.get(at - change.at, content, at, piece);
                    size = Math.max(size, at + piece);
                }
            }
        }
        return size == room ? content : Arrays.copyOf(content, size);
    }

    @Override
    public ByteBuffer read(ByteBuffer into, long offset) {
        return (into.hasRemaining() ? into.put(cache, (int) offset, into.remaining()) : into).flip();
    }

    /** Linux can end a write at any page, so a write of several pages has a kill point in its middle. */
    @Override
    public void write(ByteBuffer bytes, long offset) throws IOException {
        int firstPart = (int) Math.max(0, (offset + bytes.limit() - 1) / BLOCK * BLOCK - offset);
        put(bytes, firstPart, (int) offset);
        if (fails.getAsBoolean()) {
            throw new IOException("Input/output error");
        }
        put(bytes, bytes.remaining(), (int) offset + firstPart);
    }

    private void put(ByteBuffer from, int length, int at) throws IOException {
        if (length == 0) {
            return;
        }
        if (at + length > cache.length) {
            if (at + length > Math.min(capacity, quota)) {
                throw new IOException("No space left on device");
            }
            cache = Arrays.copyOf(cache, at + length);
        }
        from.get(cache, at, length);
        bytesWritten += length;
        later.add(new Change(at, ByteBuffer.wrap(Arrays.copyOfRange(cache, at, at + length))));
        afterEachChange.run();
    }

    @Override
    public void sync() throws IOException {
        if (fails.getAsBoolean()) {
            later.subList(0, (later.size() + 1) / 2).removeIf(change -> change.bytes.hasRemaining());
            throw new IOException("Input/output error");
        }
        if (!later.isEmpty() && !skipsSync.getAsBoolean()) {
            synced = content(Integer.MAX_VALUE, () -> true);
            later.clear();
        }
    }

    @Override
    public void truncate(long length) {
        cache = Arrays.copyOf(cache, (int) Math.min(length, cache.length));
        later.add(new Change(cache.length, ByteBuffer.allocate(0)));
        afterEachChange.run();
    }

    @Override
    public long length() {
        return cache.length;
    }

    @Override
    public long freeBytes() {
        return Math.max(0, capacity - cache.length);
    }

    @Override
    public void close() {}
}
