package dev.hearsay.net.store;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.net.Await;
import dev.hearsay.net.Child;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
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
            writer.whenKept(kept::complete);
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
