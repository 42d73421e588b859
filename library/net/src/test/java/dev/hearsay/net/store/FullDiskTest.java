package dev.hearsay.net.store;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.HearsayException;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Condition;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.net.Await;
import dev.hearsay.net.Child;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With a small disk that only the test sees. */
@Tag("slow")
class FullDiskTest {
    @TempDir
    private Path directory;

    private String onSmallDisk(Class<?> main) throws IOException, InterruptedException {
        return Child.runWithMounts(
                "mount -t tmpfs -o size=6m none '" + directory + "'",
                main,
                directory.resolve("state").toString());
    }

    @Test
    void a_full_disk_takes_deletions_and_then_there_is_room_again() throws Exception {
        String said = onSmallDisk(Deleting.class);
        assertTrue(
                said.contains("the state store " + directory.resolve("state")
                        + " could not be written: No space left on device"),
                said);
        assertTrue(said.contains("deletions that were refused: 0"), said);
        assertTrue(said.contains("there is room again"), said);
        assertTrue(said.contains("after a restart: [last]"), said);
    }

    @Test
    void what_was_not_stored_is_said_at_the_end() throws Exception {
        String said = onSmallDisk(Leaving.class);
        assertTrue(said.contains("ends without the last 1 changes"), said);
    }

    @Test
    void aMemberOverwritesOnATightDiskIsWarnedAndRecoversWithTheNamedAmount() throws Exception {
        String said = Child.runWithMounts(
                "mount -t tmpfs -o size=16m none '" + directory + "'", Tight.class, directory.toString());
        assertTrue(said.contains("20 rounds are saved; conditions [store_nearly_full]"), said);
        assertTrue(said.contains("room again; conditions []"), said);
    }

    @Test
    void aFullDiskOfSmallValuesIsClearedByOneCall() throws Exception {
        String said = onSmallDisk(Clearing.class);
        assertTrue(said.contains("cleared: 0 keys are left"), said);
        assertTrue(said.contains("its state file is failing or gone"), said);
        assertFalse(said.contains("has no state file"), said);
    }

    @Test
    void aConversionWithoutRoomNamesAnAmountThatSuffices() throws Exception {
        String said = onSmallDisk(Converting.class);
        assertTrue(said.contains("Its conversion needs 2 MB of free space"), said);
        assertTrue(said.contains("unchanged: true"), said);
        assertFalse(said.contains("member '" + directory), said);
        assertTrue(said.contains("converted; conditions [store_nearly_full]"), said);
    }

    private static Cluster member(Path file) {
        return Hearsay.builder().name("a").bind("127.0.0.1", 0).stateStore(file).open();
    }

    private static List<String> conditions(Cluster member) {
        return member.conditions().current().stream().map(Condition::name).toList();
    }

    /** Writes 100 keys, and returns the failure or null. */
    private static @Nullable Throwable put(Cluster member, int firstKey, int valueBytes) {
        Map<String, byte[]> values = new TreeMap<>();
        for (int key = firstKey; key < firstKey + 100; key++) {
            values.put("key-" + key, new byte[valueBytes]);
        }
        return member.state()
                .map("m", Codec.BYTES)
                .putAll(values)
                .handle((done, e) -> e)
                .join();
    }

    /** Shrinks another program's file by the last amount that a message names. */
    private static void free(Path ballast, String message) throws IOException {
        long megabytes = Long.parseLong(message.replaceAll(".* (\\d+) MB more.*", "$1"));
        try (FileChannel file = FileChannel.open(ballast, StandardOpenOption.WRITE)) {
            file.truncate(file.size() - megabytes * 1_000_000);
        }
    }

    /** Overwrites 2.2 MB of entries in 6 MB of room, adds keys until that fails, and frees what the failure names. */
    static final class Tight {
        private Tight() {}

        public static void main(String[] arguments) throws Exception {
            Path ballast = Files.write(Path.of(arguments[0], "ballast"), new byte[10 << 20]);
            try (Cluster member = member(Path.of(arguments[0], "state"))) {
                for (int batch = 0; batch < 20 * 20; batch++) {
                    assertNull(put(member, batch % 20 * 100, 1000));
                }
                System.out.println("20 rounds are saved; conditions " + conditions(member));
                Throwable refused = null;
                for (int key = 2000; refused == null; key += 100) {
                    refused = put(member, key, 1000);
                }
                free(ballast, refused.toString());
                Await.until("the conditions end", () -> conditions(member).isEmpty());
                System.out.println("room again; conditions " + conditions(member));
            }
        }
    }

    /** Has another program fill the disk, clears the map, and stops while writes fail. */
    static final class Clearing {
        private Clearing() {}

        public static void main(String[] arguments) {
            try (Cluster member = member(Path.of(arguments[0]))) {
                int key = 0;
                for (; key < 20_000; key += 100) {
                    assertNull(put(member, key, 40));
                }
                assertThrows(IOException.class, () -> Files.write(Path.of(arguments[0] + ".other"), new byte[6 << 20]));
                var map = member.state().map("m", Codec.BYTES);
                map.clear().join();
                System.out.println("cleared: " + map.size() + " keys are left");
                while (put(member, key, 10_000) == null) {
                    key += 100;
                }
            }
        }
    }

    /** Starts with a file of release 0.6 on a full disk, and again after freeing what the failure names. */
    static final class Converting {
        private Converting() {}

        public static void main(String[] arguments) throws Exception {
            byte[] old = StoreWorkload.fixture("closed-0.6.1.db");
            Path file = Files.write(Path.of(arguments[0]), old);
            Path ballast = file.resolveSibling("ballast");
            assertThrows(IOException.class, () -> Files.write(ballast, new byte[6 << 20]));
            String refusal =
                    assertThrows(HearsayException.class, () -> member(file)).getMessage();
            System.out.println(refusal + "; unchanged: " + Arrays.equals(old, Files.readAllBytes(file)));
            free(ballast, refusal);
            try (Cluster member = member(file)) {
                assertNull(put(member, 0, 100));
                System.out.println("converted; conditions "
                        + conditions(member).stream()
                                .filter(name -> !name.equals("store_exposed"))
                                .toList());
            }
        }
    }

    /** Fills the disk, deletes everything, and writes again. */
    static final class Deleting {
        private Deleting() {}

        public static void main(String[] arguments) throws Exception {
            Path file = Path.of(arguments[0]);
            Filler filler = new Filler(file);
            int count = filler.fill();
            List<CompletableFuture<@Nullable IOException>> deletions = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                deletions.add(filler.write(entry("key" + i, 0).deletedAt(100, 8)));
            }
            int refused = 0;
            for (CompletableFuture<@Nullable IOException> each : deletions) {
                refused += each.get(30, TimeUnit.SECONDS) == null ? 0 : 1;
            }
            System.out.println("deletions that were refused: " + refused);
            Await.until("there is room", () -> filler.takes(entry("last", 100_000)));
            System.out.println("there is room again");
            filler.writer.close().get(30, TimeUnit.SECONDS);
            List<String> left = StoreFiles.open(file, false).kept().entries().stream()
                    .filter(entry -> !entry.deleted())
                    .map(entry -> new String(entry.id().key().toArray(), StandardCharsets.UTF_8))
                    .toList();
            System.out.println("after a restart: " + left);
        }
    }

    /** Fills the disk and ends. */
    static final class Leaving {
        private Leaving() {}

        public static void main(String[] arguments) throws Exception {
            Filler filler = new Filler(Path.of(arguments[0]));
            filler.fill();
            filler.writer.close().get(30, TimeUnit.SECONDS);
        }
    }

    private static Entry entry(String name, int length) {
        byte[] content = new byte[length];
        new Random(length).nextBytes(content);
        Bytes key = Bytes.of(name.getBytes(StandardCharsets.UTF_8));
        return Entry.of(new EntryId(StateKind.MAP, "m", key, 0), 5, 7, 99, Bytes.of(content));
    }

    private static final class Filler {
        private final StoreWriter writer;

        Filler(Path file) {
            writer = StoreWriter.open(file, false, task -> {
                Thread thread = new Thread(task);
                thread.setDaemon(true);
                return thread;
            });
        }

        CompletableFuture<@Nullable IOException> write(Entry entry) {
            CompletableFuture<@Nullable IOException> kept = new CompletableFuture<>();
            writer.changed(entry.id(), entry);
            if (entry.deleted()) {
                writer.whenDeleted(kept::complete);
            } else {
                writer.whenKept(kept::complete);
            }
            return kept;
        }

        boolean takes(Entry entry) {
            return write(entry).join() == null;
        }

        /** Writes until the disk is full; how many there are, with the one that was refused. */
        int fill() {
            int count = 0;
            IOException refused = null;
            while (refused == null) {
                refused = write(entry("key" + count, 30_000 + count)).join();
                count++;
            }
            System.out.println(refused.getMessage());
            return count;
        }
    }
}
