package dev.hearsay.net.snapshot;

import dev.hearsay.node.file.AtomicFile;
import dev.hearsay.node.file.FileLocks;
import dev.hearsay.node.file.Folders;
import dev.hearsay.node.file.PrivateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.jspecify.annotations.Nullable;

/**
 * The snapshot's file on disk. Lines are appended. When it has grown too long, a compact copy replaces it, so there is
 * one whole file at every moment. A file that cannot be replaced is overwritten. Belongs to one thread.
 */
final class SnapshotLog implements AutoCloseable {
    /** Below this size in bytes it is never written anew (Serf's {@code SnapshotSizeLimit}). */
    static final long MIN_COMPACT_BYTES = 128 << 10;

    /** A member takes about so many bytes (Serf's {@code snapshotBytesPerNode}). */
    private static final long BYTES_PER_NAME = 128;

    /** It is written anew when it is so many times as long as it must be (Serf's {@code snapshotCompactionThreshold}). */
    private static final long SLACK = 2;

    private static final long LOCKED_BYTE = 1L << 62;

    private final Path file;
    private final Path next;
    private FileChannel channel;
    private @Nullable FileLock lock;
    /** Everything before this is whole lines. */
    private long size;
    /** How long it was when it was last written anew. */
    private long compacted;

    /** Opens the file, or makes an empty one. */
    SnapshotLog(Path path) throws IOException {
        boolean there = Files.exists(path);
        channel = PrivateFiles.open(path);
        // A compact copy must replace a symbolic link's target, and not the link.
        file = path.toRealPath();
        next = file.resolveSibling(file.getFileName() + ".compact");
        size = channel.size();
        if (!there) {
            Folders.sync(file);
        }
    }

    /** Returns whether the file should be rewritten, given the number of members in it. */
    boolean tooLong(int names) {
        long useful = Math.max(BYTES_PER_NAME * names, compacted);
        return size > Math.max(MIN_COMPACT_BYTES, SLACK * useful);
    }

    /** Appends lines; if that fails, the file is as it was, as far as the disk allows. */
    void append(String lines) throws IOException {
        byte[] bytes = lines.getBytes(StandardCharsets.UTF_8);
        try {
            write(channel, bytes, size);
            size += bytes.length;
        } catch (IOException e) {
            try {
                channel.truncate(size);
            } catch (IOException second) {
                e.addSuppressed(second);
            }
            throw e;
        }
    }

    /** Replaces the content by these lines; if that fails, the old one stays, as far as the disk allows. */
    void rewrite(String lines) throws IOException {
        byte[] bytes = lines.getBytes(StandardCharsets.UTF_8);
        if (Files.exists(file) && !Files.isWritable(file.getParent())) {
            overwrite(bytes);
        } else {
            replace(bytes);
        }
        size = bytes.length;
        compacted = size;
    }

    private void replace(byte[] bytes) throws IOException {
        FileChannel unused = null;
        try {
            Files.deleteIfExists(next);
            FileChannel fresh = PrivateFiles.open(next);
            unused = fresh;
            write(fresh, bytes, 0);
            fresh.force(true);
            if (AtomicFile.tryRename(next, file)) {
                unused = channel;
                channel = fresh;
                if (lock != null) {
                    claim();
                }
            } else {
                overwrite(bytes);
            }
        } finally {
            closeQuietly(unused);
            Files.deleteIfExists(next);
        }
    }

    private void overwrite(byte[] bytes) throws IOException {
        write(channel, bytes, 0);
        channel.truncate(bytes.length);
        channel.force(true);
    }

    /**
     * Claims the file until it is closed.
     *
     * @return whether no other node has; true, too, where the file system has no locks
     */
    boolean claim() {
        try {
            // Far behind the end: on Windows nobody else can read what is locked.
            lock = FileLocks.tryLock(channel, LOCKED_BYTE, 1);
            return lock != null;
        } catch (IOException e) {
            return true;
        }
    }

    /** Puts a copy of the file beside it, for a person to look at. */
    Path keep() throws IOException {
        Path copy = file.resolveSibling(file.getFileName() + ".damaged");
        Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
        return copy;
    }

    /** Returns when what was written is on the disk. */
    void sync() throws IOException {
        channel.force(true);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    private static void closeQuietly(@Nullable FileChannel channel) {
        if (channel != null) {
            try {
                channel.close();
            } catch (IOException e) {
                // Its content is in another file, or was not wanted.
            }
        }
    }

    private static void write(FileChannel to, byte[] bytes, long position) throws IOException {
        ByteBuffer rest = ByteBuffer.wrap(bytes);
        while (rest.hasRemaining()) {
            to.write(rest, position + rest.position());
        }
    }
}
