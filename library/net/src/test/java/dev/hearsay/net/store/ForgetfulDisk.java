package dev.hearsay.net.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.h2.store.fs.FileBase;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;
import org.h2.store.fs.disk.FilePathDisk;

/**
 * A disk that after a power cut has what it was asked to keep, and of everything later any part. The library finds it by the name of the file,
 * which begins with "cut:". One test at a time.
 */
public final class ForgetfulDisk extends FilePathWrapper {
    private static final int BLOCK = 4096;
    private static final int SECTOR = 512;

    private static final AtomicReference<String> SCHEME = new AtomicReference<>("");
    private static final AtomicReference<byte[]> KEPT = new AtomicReference<>(new byte[0]);
    private static final List<Change> later = new ArrayList<>();
    private static final AtomicReference<Runnable> CHECK = new AtomicReference<>();
    private static final AtomicReference<Throwable> FAILURE = new AtomicReference<>();

    /** Bytes that were written to a place, or a new length if there are none. */
    private record Change(long at, ByteBuffer bytes) {}

    /** The library makes them. */
    public ForgetfulDisk() {}

    /** From now on the files "cut:..." of that folder are on such a disk. */
    static Path file(Path folder, String name) {
        SCHEME.set(folder + "/cut");
        KEPT.set(new byte[0]);
        later.clear();
        CHECK.set(() -> {});
        FAILURE.set(null);
        FilePath.register(new ForgetfulDisk());
        return folder.resolve("cut:" + name);
    }

    /** Whether the disk has everything. */
    static boolean hasAll() {
        return later.isEmpty();
    }

    static void afterEachChange(Runnable check) {
        CHECK.set(check);
    }

    /** Fails if a check has failed. Thrown during the write, the failure would pass for a fault of the disk. */
    static void rethrowFailedCheck() {
        if (FAILURE.get() != null) {
            throw new AssertionError("between two writes to the file: " + FAILURE.get(), FAILURE.get());
        }
    }

    private static void changed(Change change) {
        later.add(change);
        try {
            CHECK.get().run();
        } catch (RuntimeException | AssertionError e) {
            FAILURE.compareAndSet(null, e);
        }
    }

    /** Returns what is in the file if the process is killed at this moment. */
    static byte[] afterKill() {
        return content(Integer.MAX_VALUE, () -> true);
    }

    /** What is on the disk if the power fails at this moment. */
    static byte[] afterPowerCut(Random random) {
        int percent = random.nextBoolean() ? random.nextInt(101) : 90 + random.nextInt(10);
        return content(random.nextBoolean() ? BLOCK : SECTOR, () -> random.nextInt(100) < percent);
    }

    private static byte[] content(int pieceBytes, BooleanSupplier arrives) {
        int size = KEPT.get().length;
        int room = later.stream()
                .mapToInt(change -> (int) change.at + change.bytes.remaining())
                .reduce(size, Math::max);
        byte[] content = Arrays.copyOf(KEPT.get(), room);
        for (Change change : later) {
            int length = change.bytes.remaining();
            if (length == 0 && arrives.getAsBoolean()) {
                size = (int) change.at;
                Arrays.fill(content, size, room, (byte) 0);
            }
            for (int from = 0; from < length; from += pieceBytes) {
                if (arrives.getAsBoolean()) {
                    int at = (int) change.at + from;
                    int piece = Math.min(pieceBytes, length - from);
                    change.bytes.get(from, content, at, piece);
                    size = Math.max(size, at + piece);
                }
            }
        }
        return Arrays.copyOf(content, size);
    }

    @Override
    public String getScheme() {
        return SCHEME.get();
    }

    @Override
    protected FilePath unwrap(String path) {
        return new FilePathDisk().getPath(path);
    }

    @Override
    public FileChannel open(String mode) throws IOException {
        return new Channel(getBase().open(mode));
    }

    private static final class Channel extends FileBase {
        private final FileChannel file;

        Channel(FileChannel file) {
            this.file = file;
        }

        @Override
        public synchronized int write(ByteBuffer from, long position) throws IOException {
            byte[] bytes = new byte[from.remaining()];
            from.duplicate().get(bytes);
            changed(new Change(position, ByteBuffer.wrap(bytes)));
            int written = 0;
            while (from.hasRemaining()) {
                written += file.write(from, position + written);
            }
            return written;
        }

        @Override
        public void force(boolean metadata) throws IOException {
            ByteBuffer all = ByteBuffer.allocate((int) file.size());
            int read = 0;
            while (all.hasRemaining() && read >= 0) {
                read = file.read(all, all.position());
            }
            KEPT.set(all.array());
            later.clear();
        }

        @Override
        public FileChannel truncate(long size) throws IOException {
            changed(new Change(size, ByteBuffer.allocate(0)));
            file.truncate(size);
            return this;
        }

        @Override
        public synchronized int read(ByteBuffer to, long position) throws IOException {
            return file.read(to, position);
        }

        @Override
        public int read(ByteBuffer to) throws IOException {
            return file.read(to);
        }

        @Override
        public int write(ByteBuffer from) throws IOException {
            return write(from, file.position());
        }

        @Override
        public long position() throws IOException {
            return file.position();
        }

        @Override
        public FileChannel position(long position) throws IOException {
            file.position(position);
            return this;
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public FileLock tryLock(long position, long size, boolean shared) throws IOException {
            return file.tryLock(position, size, shared);
        }

        @Override
        protected void implCloseChannel() throws IOException {
            file.close();
        }
    }
}
