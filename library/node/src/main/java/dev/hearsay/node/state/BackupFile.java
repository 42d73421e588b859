package dev.hearsay.node.state;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Saves a backup so that a failure or a crash leaves the earlier file as it was. */
public final class BackupFile {
    /** Writes a backup, and returns the number of its entries. */
    @FunctionalInterface
    public interface Content {
        long writeTo(OutputStream out) throws IOException;
    }

    private BackupFile() {}

    /**
     * Writes a temporary file beside the target, which only its owner may read, and renames it once it is on the disk. A symbolic link
     * stays, and its target is replaced. A pipe or device is written directly. Returns the number of entries.
     */
    public static long save(Path file, Content content) throws IOException {
        boolean exists = Files.exists(file);
        if (exists && !Files.isRegularFile(file)) {
            try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.WRITE)) {
                return content.writeTo(out);
            }
        }
        Path target = exists ? file.toRealPath() : file.toAbsolutePath();
        Path folder = target.resolveSibling("");
        Path partial = Files.createTempFile(folder, ".hearsay-export-", ".partial");
        try {
            long entries;
            try (FileChannel channel = FileChannel.open(partial, StandardOpenOption.WRITE)) {
                entries = content.writeTo(Channels.newOutputStream(channel));
                channel.force(true);
            }
            Files.move(partial, target, StandardCopyOption.ATOMIC_MOVE);
            sync(folder);
            return entries;
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private static void sync(Path folder) {
        try (FileChannel channel = FileChannel.open(folder)) {
            channel.force(true);
        } catch (IOException unsupported) {
            // Windows and some file systems cannot sync a folder. Either name then leads to a whole file.
        }
    }
}
