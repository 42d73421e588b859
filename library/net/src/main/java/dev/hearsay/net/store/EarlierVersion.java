package dev.hearsay.net.store;

import dev.hearsay.core.state.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.h2.mvstore.MVStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers a store whose newest version has damaged pages. The last synced version is still whole:
 * {@link MvStoreFile} never overwrites it, and notes its number in each later version.
 */
final class EarlierVersion {
    /** How many versions are searched for that note. */
    private static final int MAX_STEPS = 100;

    private static final Logger log = LoggerFactory.getLogger(EarlierVersion.class);

    private EarlierVersion() {}

    /**
     * Returns the entries of earlier versions; none if no version can be read.
     *
     * @param scratch a file that is made for it, and deleted
     */
    static List<Entry> entries(Path file, Path scratch) throws IOException {
        List<Entry> found = new ArrayList<>();
        try {
            Files.copy(file, scratch, StandardCopyOption.REPLACE_EXISTING);
            MVStore store = new ChunkFile().openStore(scratch);
            try {
                collect(store, found);
            } finally {
                store.closeImmediately();
            }
        } catch (IOException | RuntimeException | AssertionError e) {
            log.debug("state store {}: has no earlier version: {}", file, DiskFault.describe(e));
        } finally {
            Files.deleteIfExists(scratch);
        }
        return found;
    }

    private static void collect(MVStore store, List<Entry> found) {
        long newest = store.getCurrentVersion();
        for (long version = newest; version > Math.max(0, newest - MAX_STEPS); version--) {
            long onDisk = onDisk(store, version);
            if (onDisk >= 0) {
                found.addAll(read(store));
                goBack(store, onDisk);
                found.addAll(read(store));
                return;
            }
        }
    }

    /** Goes back to a version. Returns the synced version that it names, or -1 if that cannot be read. */
    private static long onDisk(MVStore store, long version) {
        try {
            goBack(store, version);
            String mark = MvStoreFile.marks(store).get(MvStoreFile.ON_DISK_MARK);
            return mark == null ? -1 : Long.parseLong(mark, 16);
        } catch (RuntimeException e) {
            return -1;
        }
    }

    /**
     * Goes back to a version. With assertions on, H2 then complains of unsaved changes, which do not matter in a
     * scratch copy.
     */
    private static void goBack(MVStore store, long version) {
        try {
            store.rollbackTo(version);
        } catch (AssertionError e) {
            log.debug("version {} has unsaved changes", version);
        }
    }

    private static List<Entry> read(MVStore store) {
        return new RecordReader(MvStoreFile.entries(store), store.getFileStore().size()).all();
    }
}
