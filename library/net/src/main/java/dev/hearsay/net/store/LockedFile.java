package dev.hearsay.net.store;

import dev.hearsay.HearsayException;
import dev.hearsay.node.file.FileLocks;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A real file with one writer. The application releases the lock unawares when it copies or reads the file. So the writer
 * renews the lock, and compares its token before each change, in case another process has got in meanwhile.
 */
final class LockedFile implements RawFile {
    /** A lock that was lost earlier than this before a change is back in place for that change. */
    private static final long RENEW_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The check that ends one commit also serves the next within this time, which is too short for another process's start. */
    private static final long RECENT_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

    private static final long HALF = Long.MAX_VALUE / 2;

    private final Path path;
    private final FileChannel channel;
    private final long token = new SecureRandom().nextLong();
    private final ByteBuffer found = ByteBuffer.allocateDirect(Long.BYTES);

    /** Two halves, so that one is held while the other is renewed. */
    private final @Nullable FileLock[] locks = new FileLock[2];

    private long lockedAt;
    private long checkedAt;
    private boolean claimed;
    private boolean taken;

    private LockedFile(Path path, FileChannel channel) {
        this.path = path;
        this.channel = channel;
    }

    /**
     * Opens or creates a file.
     *
     * @throws HearsayException if the file is in use
     */
    static LockedFile open(Path path) throws IOException {
        FileChannel channel = FileLocks.openOnce(path);
        if (channel != null) {
            LockedFile file = new LockedFile(path, channel);
            boolean locked = false;
            try {
                locked = file.lock();
            } finally {
                if (!locked) {
                    channel.close();
                }
            }
            if (locked) {
                return file;
            }
        }
        throw new HearsayException(
                "the state store " + path + " is in use: each member needs a file of its own", null, true);
    }

    private boolean lock() throws IOException {
        for (int half = 0; half < locks.length; half++) {
            FileLock held = locks[half];
            if (held != null) {
                held.release();
            }
            locks[half] = FileLocks.tryLock(channel, half * HALF, HALF);
            if (locks[half] == null) {
                return false;
            }
        }
        lockedAt = System.nanoTime();
        return true;
    }

    @Override
    public long token() {
        return token;
    }

    @Override
    public void claim() throws IOException {
        write(ByteBuffer.allocate(Long.BYTES).putLong(0, token), LogHeader.BYTES);
        claimed = true;
    }

    @Override
    public void checkClaim() throws IOException {
        if (claimed && !taken) {
            // A newcomer that holds a half for a moment and then fails leaves the token, so only the token is final.
            boolean locked = System.nanoTime() - lockedAt < RENEW_NANOS || lock();
            taken = channel.read(found.clear(), LogHeader.BYTES) < Long.BYTES || found.getLong(0) != token;
            if (taken) {
                channel.close();
            } else if (!locked) {
                throw new IOException("another process has locked it");
            }
            checkedAt = System.nanoTime();
        }
        if (taken) {
            throw new IOException("another process has written to it");
        }
    }

    @Override
    public boolean isTaken() {
        return taken;
    }

    @Override
    public ByteBuffer read(ByteBuffer into, long offset) throws IOException {
        while (into.hasRemaining()) {
            if (channel.read(into, offset + into.position()) < 0) {
                throw new EOFException("another program has truncated the file");
            }
        }
        return into.flip();
    }

    @Override
    public void write(ByteBuffer bytes, long offset) throws IOException {
        if (taken || System.nanoTime() - checkedAt > RECENT_NANOS) {
            checkClaim();
        }
        while (bytes.hasRemaining()) {
            channel.write(bytes, offset + bytes.position());
        }
    }

    @Override
    public void sync() throws IOException {
        channel.force(false);
    }

    @Override
    public void truncate(long length) throws IOException {
        checkClaim();
        channel.truncate(length);
    }

    @Override
    public long length() throws IOException {
        return channel.size();
    }

    @Override
    public long freeBytes() {
        // Some file systems report no sizes.
        return path.toFile().getTotalSpace() == 0
                ? Long.MAX_VALUE
                : path.toFile().getUsableSpace();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
