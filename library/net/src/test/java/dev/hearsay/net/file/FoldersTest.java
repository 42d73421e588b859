package dev.hearsay.net.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Address;
import dev.hearsay.net.snapshot.SnapshotFile;
import dev.hearsay.net.store.StoreWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A file whose name is not on the disk is gone after a power cut, whatever was synced of its content. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "a folder cannot be synced there")
@Tag("slow")
class FoldersTest {
    @TempDir
    private Path directory;

    private long folderSyncs(Forced forced) throws IOException {
        Path folder = directory.toRealPath();
        return forced.inOrder().stream().filter(folder::equals).count();
    }

    private void snapshot(Path file) {
        SnapshotFile snapshot = SnapshotFile.open(file, false, Thread::new);
        snapshot.alive("a", Address.ipv4(127, 0, 0, 1, 1));
        snapshot.close().join();
    }

    private void store(Path file) {
        StoreWriter.open(file, false, Thread::new).close().join();
    }

    @Test
    void the_name_of_a_new_snapshot_is_on_the_disk() throws IOException {
        try (Forced forced = new Forced()) {
            snapshot(directory.resolve("new"));
            assertEquals(1, folderSyncs(forced));
        }
        try (Forced forced = new Forced()) {
            snapshot(directory.resolve("new"));
            assertEquals(0, folderSyncs(forced), "it was there");
        }
    }

    @Test
    void a_snapshot_that_is_written_anew_takes_the_place_of_the_old_one_on_the_disk() throws IOException {
        Path file = Files.writeString(directory.resolve("torn"), "alive: a 127.0.0.1:1\nalive: b 127.0");
        try (Forced forced = new Forced()) {
            snapshot(file);
            List<Path> asked = forced.inOrder();
            int fresh = asked.indexOf(directory.toRealPath().resolve("torn.compact"));
            assertTrue(fresh >= 0 && asked.indexOf(directory.toRealPath()) > fresh, asked::toString);
        }
    }

    @Test
    void the_name_of_a_new_state_store_is_on_the_disk() throws IOException {
        try (Forced forced = new Forced()) {
            store(directory.resolve("new"));
            assertEquals(1, folderSyncs(forced));
        }
        try (Forced forced = new Forced()) {
            store(directory.resolve("new"));
            assertEquals(0, folderSyncs(forced), "it was there");
        }
    }

    @Test
    void what_takes_the_place_of_a_damaged_state_store_does_so_on_the_disk() throws IOException {
        Path file = Files.write(directory.resolve("zeros"), new byte[100_000]);
        try (Forced forced = new Forced()) {
            store(file);
            assertEquals(1, folderSyncs(forced));
        }
    }
}
