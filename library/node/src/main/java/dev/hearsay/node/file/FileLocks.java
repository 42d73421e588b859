package dev.hearsay.node.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Locks files against other processes and against this JVM alike. POSIX releases all locks of a process on a file when
 * the process closes any channel to it, so a file that is locked here must not be opened a second time.
 */
public final class FileLocks {
    /** By the identity of their files. */
    private static final Map<Object, FileChannel> OPEN = new LinkedHashMap<>();

    private FileLocks() {}

    /**
     * Opens a file in order to lock it, as {@link PrivateFiles#open} does. Returns null, and leaves the file alone, while
     * the channel of an earlier call is open.
     */
    public static synchronized @Nullable FileChannel openOnce(Path file) throws IOException {
        OPEN.values().removeIf(channel -> !channel.isOpen());
        if (Files.exists(file) && OPEN.containsKey(identity(file))) {
            return null;
        }
        FileChannel channel = PrivateFiles.open(file);
        try {
            OPEN.put(identity(file), channel);
            return channel;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private static Object identity(Path file) throws IOException {
        return Objects.requireNonNullElse(
                Files.readAttributes(file, BasicFileAttributes.class).fileKey(), file.toRealPath());
    }

    /** Returns an exclusive lock on a region, or null if somebody holds a part of it. */
    public static @Nullable FileLock tryLock(FileChannel channel, long position, long size) throws IOException {
        try {
            return channel.tryLock(position, size, false);
        } catch (OverlappingFileLockException heldInThisJvm) {
            return null;
        }
    }
}
