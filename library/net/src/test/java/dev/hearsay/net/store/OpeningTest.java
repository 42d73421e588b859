package dev.hearsay.net.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.HearsayException;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.net.Child;
import dev.hearsay.net.store.EntryStore.Marks;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever is in the way of opening a file, it stays where it is, as it is, unless its own content is damaged. */
@Tag("slow")
class OpeningTest {
    private static final int ENTRIES = 500;

    @TempDir
    private Path directory;

    private static Path written(Path file) throws IOException {
        EntryStore store = StoreFiles.open(file, false).store();
        Map<EntryId, Optional<Entry>> changes = new LinkedHashMap<>();
        for (int i = 0; i < ENTRIES; i++) {
            Bytes key = Bytes.of(("key" + i).getBytes(StandardCharsets.UTF_8));
            EntryId id = new EntryId(StateKind.MAP, "m", key, 0);
            changes.put(id, Optional.of(Entry.of(id, i + 1, 7, 99, key)));
        }
        store.write(changes, Marks.NONE);
        store.close();
        return file;
    }

    private void assertWhole(Path file) throws IOException {
        StoreFiles.Opened opened = StoreFiles.open(file, false);
        opened.store().close();
        assertEquals(ENTRIES, opened.kept().entries().size());
        try (var files = Files.list(directory)) {
            assertEquals(List.of(file), files.toList());
        }
    }

    @Test
    void an_interrupted_thread_opens_nothing_and_harms_nothing() throws IOException {
        Path file = written(directory.resolve("a.store"));
        Thread.currentThread().interrupt();
        HearsayException refused;
        try {
            refused = assertThrows(HearsayException.class, () -> StoreFiles.open(file, false));
        } finally {
            Thread.interrupted();
        }
        assertTrue(
                refused.getMessage().contains(file + ": the thread that used it was interrupted"), refused::toString);
        assertWhole(file);
    }

    @Test
    void without_free_file_descriptors_it_says_so_and_harms_nothing() throws Exception {
        Path file = written(directory.resolve("b.store"));
        String said = Child.run("ulimit -n 200", WithoutDescriptors.class, file.toString());
        assertTrue(said.contains("cannot open the state store " + file + ": Too many open files"), said);
        assertWhole(file);
    }

    @Test
    void a_full_disk_is_named_and_nothing_half_made_stays() throws Exception {
        String said = Child.runWithMounts(
                "mount -t tmpfs -o size=64k none '" + directory + "'",
                OnFullDisk.class,
                directory.resolve("c.store").toString());
        assertTrue(said.contains("c.store: No space left on device; "), said);
        assertTrue(said.contains("there is nothing"), said);
    }

    @Test
    void another_programs_file_is_refused_and_left_as_it_is() throws IOException {
        for (String content : List.of("{\"node_name\": \"a\"}", "key ".repeat(5000), "x")) {
            Path file = Files.writeString(directory.resolve("other.json"), content);
            HearsayException refused = assertThrows(HearsayException.class, () -> StoreFiles.open(file, false));
            assertTrue(refused.getMessage().contains(file + " is not a state store"), refused::toString);
            assertEquals(content, Files.readString(file));
        }
    }

    @Test
    void another_programs_database_in_the_layout_of_format_1_is_refused_and_left_as_it_is() throws IOException {
        Path file = Files.write(directory.resolve("other.db"), StoreWorkload.fixture("foreign.db"));
        byte[] before = Files.readAllBytes(file);
        HearsayException refused = assertThrows(HearsayException.class, () -> StoreFiles.open(file, false));
        assertTrue(refused.getMessage().contains(file + " is not a state store"), refused::toString);
        assertArrayEquals(before, Files.readAllBytes(file));
    }

    @Test
    void what_a_power_cut_has_made_zeros_of_is_damaged_and_moved_aside() throws IOException {
        Path file = Files.write(directory.resolve("d.store"), new byte[100_000]);
        StoreFiles.Opened opened = StoreFiles.open(file, false);
        opened.store().close();
        assertEquals(1, opened.kept().damaged());
        try (var files = Files.list(directory)) {
            assertEquals(2, files.count());
        }
    }

    @Test
    void a_repair_keeps_a_link_and_later_writes_reach_its_target() throws IOException {
        Path link = linkIntoVolume("state");
        Files.write(link, new byte[100_000]);
        written(link);

        assertTrue(Files.isSymbolicLink(link));
        assertEquals(ENTRIES, entries(directory.resolve("volume/state")));
        assertEquals(Set.of("state", "volume"), Set.of(directory.toFile().list()));
    }

    @Test
    void a_damaged_file_that_is_mounted_by_itself_is_repaired() throws Exception {
        Path volume = Files.write(directory.resolve("volume"), new byte[100_000]);
        Path mounted = Files.createFile(directory.resolve("mounted"));
        String said = Child.runWithMounts(
                "mount --bind '" + volume + "' '" + mounted + "'", Writing.class, mounted.toString());
        assertEquals(ENTRIES, entries(volume), said);
    }

    @Test
    void a_store_lies_at_the_target_of_a_link_and_frees_the_reserve_of_an_earlier_release() throws IOException {
        Path link = written(linkIntoVolume("state"));
        Files.write(directory.resolve("volume/state.reserve"), new byte[1 << 20]);
        assertEquals(ENTRIES, entries(link));
        assertEquals(
                Set.of("state"), Set.of(directory.resolve("volume").toFile().list()));
    }

    @Test
    void a_merge_keeps_both_links() throws IOException {
        Path source = written(linkIntoVolume("source"));
        Path target = linkIntoVolume("target");
        StoreMerge.move(source, target);

        assertTrue(Files.isSymbolicLink(source) && Files.isSymbolicLink(target));
        assertTrue(Files.notExists(source));
        assertEquals(ENTRIES, entries(target));
    }

    @Test
    void a_merge_into_a_link_to_the_source_loses_nothing() throws IOException {
        Path link = written(linkIntoVolume("state"));
        StoreMerge.move(directory.resolve("volume/state"), link);
        assertEquals(ENTRIES, entries(link));
    }

    /** Makes a relative link whose target does not exist yet. */
    private Path linkIntoVolume(String name) throws IOException {
        Files.createDirectories(directory.resolve("volume"));
        return Files.createSymbolicLink(directory.resolve(name), Path.of("volume", name));
    }

    private static int entries(Path file) {
        StoreFiles.Opened opened = StoreFiles.open(file, false);
        opened.store().close();
        return opened.kept().entries().size();
    }

    static final class Writing {
        private Writing() {}

        public static void main(String[] arguments) throws IOException {
            written(Path.of(arguments[0]));
        }
    }

    /** Opens files until there are no more descriptors, and then a store. */
    static final class WithoutDescriptors {
        private WithoutDescriptors() {}

        public static void main(String[] arguments) throws IOException {
            Path file = Path.of(arguments[0]);
            // Loads the classes, which takes descriptors, too.
            StoreFiles.open(file, false).store().close();
            refused(file.getParent());
            StoreErrors.reason(new FileSystemException("any"));
            List<InputStream> open = new ArrayList<>();
            // A thread of the JVM may hold a descriptor for a moment, which is then free for the store.
            for (int round = 0; round < 10; round++) {
                try {
                    while (true) {
                        open.add(Files.newInputStream(Path.of("/dev/null")));
                    }
                } catch (IOException e) {
                    say(file);
                }
            }
            for (InputStream each : open) {
                each.close();
            }
        }
    }

    /** Fills the disk, and then makes a store. */
    static final class OnFullDisk {
        private OnFullDisk() {}

        public static void main(String[] arguments) throws IOException {
            Path file = Path.of(arguments[0]);
            Path filler = file.resolveSibling("filler");
            try {
                Files.write(filler, new byte[1 << 20]);
            } catch (IOException e) {
                say(file);
            }
            System.out.println(Files.exists(file) ? "there is something" : "there is nothing");
        }
    }

    private static HearsayException refused(Path file) {
        return assertThrows(HearsayException.class, () -> StoreFiles.open(file, false));
    }

    private static void say(Path file) {
        try {
            StoreFiles.open(file, false).store().close();
            System.out.println("opened");
        } catch (HearsayException e) {
            System.out.println(e.getMessage());
        }
    }
}
