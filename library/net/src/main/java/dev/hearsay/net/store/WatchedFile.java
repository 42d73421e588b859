package dev.hearsay.net.store;

import dev.hearsay.node.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Notices when an open store's file has lost its name. The system would go on writing to a deleted file, and the next
 * start would find nothing.
 */
final class WatchedFile {
    private final Path file;
    private final @Nullable Object identity;

    WatchedFile(Path file) {
        this.file = file;
        this.identity = identity(null);
    }

    /** Returns whether the file has been deleted, moved or replaced. */
    boolean isMissing() {
        return !Objects.equals(identity, identity(identity));
    }

    boolean isWorldReadable() {
        return PrivateFiles.isWorldReadable(file);
    }

    private @Nullable Object identity(@Nullable Object ifUnknown) {
        try {
            return Objects.requireNonNullElse(
                    Files.readAttributes(file, BasicFileAttributes.class).fileKey(), file);
        } catch (NoSuchFileException e) {
            return null;
        } catch (IOException e) {
            return ifUnknown;
        }
    }
}
