package dev.hearsay.net.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.net.store.EntryStore.Kept;
import dev.hearsay.net.store.EntryStore.Marks;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.h2.mvstore.MVStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChunkFileTest {
    private static final int KEYS = 60;

    @TempDir
    private Path folder;

    @TempDir
    private Path copies;

    /** Release 0.4.0 was killed, missed some chunks at its restart, wrote k4, and was killed again. */
    @Test
    void abandonedChunksDoNotUndoLaterWrites() throws IOException {
        Kept kept = StoreWorkload.recover(copies, fixture("killed-twice-0.4.0.db"));
        assertEquals(
                Map.of("k1", 2L, "k2", 7L, "k3", 8L, "k4", 15L),
                kept.entries().stream()
                        .collect(Collectors.toMap(
                                entry -> new String(entry.id().key().toArray(), ISO_8859_1), Entry::stamp)));
        assertEquals(0, kept.damaged());
    }

    @Test
    void sealedChunksOfAKilledReleaseOpen() throws IOException {
        Kept kept = StoreWorkload.recover(copies, fixture("killed-0.4.1.db"));
        assertEquals(3, kept.entries().size());
        assertEquals(0, kept.damaged());
    }

    @Test
    void damageToAKilledStoreIsReportedAndCostsOnlyTheRecordThatItHits() throws IOException {
        Path file = folder.resolve("store");
        write(file, KEYS).abandon();
        String whole = Files.readString(file, ISO_8859_1);
        for (int key : new int[] {1, KEYS}) {
            String middle = new String(value(key), 500, 8, ISO_8859_1);
            byte[] damaged = whole.replace(middle, "damaged!").getBytes(ISO_8859_1);
            Kept kept = StoreWorkload.recover(copies, damaged);
            assertTrue(kept.damaged() > 0, "key " + key);
            assertEquals(KEYS - 1, kept.entries().size(), "key " + key);
        }
    }

    @Test
    void aClosedStoreIsNotSearched() throws IOException {
        Path file = folder.resolve("store");
        write(file, KEYS).close();
        long plainReads;
        try (MVStore plain = MVStore.open(file.toString())) {
            plainReads = plain.getFileStore().getReadCount();
        }
        try (MVStore ours = new ChunkFile().openStore(file)) {
            assertEquals(plainReads + 2, ours.getFileStore().getReadCount(), "two more reads of the header");
        }
    }

    /** Earlier releases open a store in this way. It fails with an MVStore that lets the header fall behind. */
    @Test
    void plainMvStoreFindsEveryAcknowledgedWrite() throws IOException {
        for (int keys = 1; keys <= 12; keys++) {
            Path file = folder.resolve("store" + keys);
            write(file, keys).abandon();
            try (MVStore plain = MVStore.open(file.toString())) {
                assertEquals(keys, MvStoreFile.entries(plain).size());
            }
        }
    }

    private static MvStoreFile write(Path file, int keys) throws IOException {
        MvStoreFile store = new MvStoreFile(file, true);
        for (int key = 1; key <= keys; key++) {
            EntryId id = new EntryId(StateKind.MAP, "m", Bytes.of(new byte[] {(byte) key}), 0);
            store.write(Map.of(id, Optional.of(Entry.of(id, key, 7, 99, Bytes.of(value(key))))), Marks.NONE);
        }
        return store;
    }

    private static byte[] value(int key) {
        byte[] value = new byte[1000];
        new Random(key).nextBytes(value);
        return value;
    }

    private static byte[] fixture(String name) throws IOException {
        try (InputStream in = ChunkFileTest.class.getResourceAsStream("/stored/" + name)) {
            return in.readAllBytes();
        }
    }
}
