package dev.hearsay.node.file;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Replaces a file in one step, so that a reader, or the next start after a crash, finds the old content or the new, and
 * never a part. The content goes to a draft beside the file, which is synced and then renamed. Only its owner may read
 * the new file. A symbolic link stays, and its target is replaced. A pipe or device is written directly. All calls block.
 */
public final class AtomicFile {
    /** As many as Linux follows. */
    private static final int MAX_LINKS = 40;

    /** Writes a file's content, and returns a count of its own, such as that of its entries. */
    @FunctionalInterface
    public interface Content {
        long writeTo(OutputStream out) throws IOException;
    }

    /** Reads a finished draft, and throws to keep it from replacing the file. */
    @FunctionalInterface
    public interface Check {
        void approve(Path draft) throws IOException;
    }

    private AtomicFile() {}

    /** Replaces a file, or fails and leaves it as it was. Returns the content's count. */
    public static long save(Path file, Content content) throws IOException {
        return save(file, content, draft -> {});
    }

    /** Replaces a file only if the check approves. A pipe or device has no draft, and so no check. */
    public static long save(Path file, Content content, Check check) throws IOException {
        return replace(file, content, check, false);
    }

    /**
     * Replaces a small file. If nothing can take its place, because its folder is read-only or a container has mounted
     * it by itself, it is overwritten instead. Only a crash can then leave a part.
     */
    public static void saveOrOverwrite(Path file, byte[] bytes) throws IOException {
        replace(file, content(bytes), draft -> {}, true);
    }

    /**
     * Renames a finished draft to the target, and syncs their folder. A rename would replace a symbolic link, so take the
     * target from {@link #followLinks}, and put the draft beside that target.
     */
    public static void rename(Path draft, Path target) throws IOException {
        try {
            Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (AtomicMoveNotSupportedException e) {
            Files.move(draft, target, StandardCopyOption.REPLACE_EXISTING);
        }
        Folders.sync(target);
    }

    /** Like {@link #rename}, but returns false if the target exists and nothing can take its place. */
    public static boolean tryRename(Path draft, Path target) throws IOException {
        try {
            rename(draft, target);
            return true;
        } catch (FileSystemException e) {
            if (!Files.isRegularFile(target)) {
                throw e;
            }
            return false;
        }
    }

    private static long replace(Path file, Content content, Check check, boolean mayOverwrite) throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.WRITE)) {
                return content.writeTo(out);
            }
        }
        Path target = followLinks(file.toAbsolutePath());
        Path folder = target.resolveSibling("");
        if (mayOverwrite && Files.exists(target) && !Files.isWritable(folder)) {
            return overwrite(target, content);
        }
        Path draft = Files.createTempFile(folder, ".hearsay-", ".partial");
        try {
            long count = write(draft, content);
            check.approve(draft);
            if (!mayOverwrite) {
                rename(draft, target);
            } else if (!tryRename(draft, target)) {
                overwrite(target, content);
            }
            return count;
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /**
     * Returns the file that a symbolic link leads to, or the path itself if it is no link. Unlike {@link Path#toRealPath},
     * this works if the last target does not exist yet.
     */
    public static Path followLinks(Path file) throws IOException {
        Path target = file;
        for (int links = 0; Files.isSymbolicLink(target); links++) {
            if (links == MAX_LINKS) {
                throw new FileSystemLoopException(file.toString());
            }
            target = target.resolveSibling(Files.readSymbolicLink(target));
        }
        return target;
    }

    private static long overwrite(Path target, Content content) throws IOException {
        byte[] before = Files.readAllBytes(target);
        try {
            return write(target, content);
        } catch (IOException e) {
            try {
                write(target, content(before));
            } catch (IOException second) {
                e.addSuppressed(second);
            }
            throw e;
        }
    }

    private static long write(Path file, Content content) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            long count = content.writeTo(Channels.newOutputStream(channel));
            channel.truncate(channel.position());
            channel.force(true);
            return count;
        }
    }

    private static Content content(byte[] bytes) {
        return out -> {
            out.write(bytes);
            return bytes.length;
        };
    }
}
