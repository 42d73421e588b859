package dev.hearsay.node.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the disk keep the names of files. A file that was synced is on the disk, but after a power cut nothing may lead to it: its name
 * belongs to the folder, which is synced by itself (see fsync(2) of Linux).
 */
public final class Folders {
    private static final Logger log = LoggerFactory.getLogger(Folders.class);

    private Folders() {}

    /**
     * Returns when the disk has the names in the folder of that file, as they are: call it after the file was made, renamed or replaced, and
     * its content synced. Where a folder cannot be synced, as on Windows, there is nothing to do, and nothing is done.
     */
    public static void sync(Path file) {
        try (FileChannel names = FileChannel.open(file.toRealPath().resolveSibling(""), StandardOpenOption.READ)) {
            names.force(true);
        } catch (IOException e) {
            log.debug("the folder of {} cannot be synced: {}", file, e.toString());
        }
    }
}
