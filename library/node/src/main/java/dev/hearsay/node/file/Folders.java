package dev.hearsay.node.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Syncs folders. A file's name belongs to its folder, so even a synced file can be gone after a power cut (see fsync(2)
 * of Linux).
 */
public final class Folders {
    private static final Logger log = LoggerFactory.getLogger(Folders.class);

    private Folders() {}

    /**
     * Syncs the folder of a file. Call it after the file was made, renamed or replaced, and its content synced. Does
     * nothing where folders cannot be synced, as on Windows.
     */
    public static void sync(Path file) {
        try (FileChannel names = FileChannel.open(file.toRealPath().resolveSibling(""), StandardOpenOption.READ)) {
            names.force(true);
        } catch (IOException e) {
            log.debug("the folder of {} cannot be synced: {}", file, e.toString());
        }
    }
}
