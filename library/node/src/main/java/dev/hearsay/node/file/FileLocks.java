package dev.hearsay.node.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import org.jspecify.annotations.Nullable;

/** Locks files against other processes and against this JVM alike. */
public final class FileLocks {
    private FileLocks() {}

    /** Returns an exclusive lock on a region, or null if somebody holds a part of it. */
    public static @Nullable FileLock tryLock(FileChannel channel, long position, long size) throws IOException {
        try {
            return channel.tryLock(position, size, false);
        } catch (OverlappingFileLockException heldInThisJvm) {
            return null;
        }
    }
}
