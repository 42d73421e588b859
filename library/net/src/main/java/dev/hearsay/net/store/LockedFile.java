package dev.hearsay.net.store;

import dev.hearsay.HearsayException;
import dev.hearsay.node.file.FileLocks;
import dev.hearsay.node.file.PrivateFiles;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** A real file that is locked while it is open. Closing any other channel to the file would release the lock. */
final class LockedFile implements RawFile {
    private final Path path;
    private final FileChannel channel;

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
        FileChannel channel = PrivateFiles.open(path);
        try {
            if (FileLocks.tryLock(channel, 0, Long.MAX_VALUE) == null) {
                throw new HearsayException(
                        "the state store " + path + " is in use: each member needs a file of its own", null);
            }
            return new LockedFile(path, channel);
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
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
