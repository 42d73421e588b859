package dev.hearsay.net.store;

import static dev.hearsay.net.store.StoreWorkload.fixture;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.state.Entry;
import dev.hearsay.net.store.EntryStore.Kept;
import dev.hearsay.net.store.EntryStore.Marks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FormatOneReaderTest {
    private static final String CLOSED = "closed-0.6.1.db";
    private static final int KEYS = 100;
    private static final int KEYS_PER_PAGE = 24;

    /** Release 0.4.0 was killed, missed some chunks at its restart, wrote k4, and was killed again. */
    @Test
    void abandonedChunksDoNotUndoLaterWrites() {
        Kept kept = ForgetfulDisk.recover(fixture("killed-twice-0.4.0.db"));
        assertEquals(
                Map.of("k1", 2L, "k2", 7L, "k3", 8L, "k4", 15L),
                kept.entries().stream()
                        .collect(Collectors.toMap(
                                entry -> new String(entry.id().key().toArray(), ISO_8859_1), Entry::stamp)));
        assertEquals(0, kept.damaged());
    }

    @Test
    void sealedChunksOfAKilledReleaseOpen() {
        Kept kept = ForgetfulDisk.recover(fixture("killed-0.4.1.db"));
        assertEquals(3, kept.entries().size());
        assertEquals(0, kept.damaged());
    }

    @Test
    void aTreeWithInnerAndCompressedPagesOpens() {
        Kept kept = ForgetfulDisk.recover(fixture(CLOSED));
        assertEquals(KEYS, kept.entries().size());
        assertEquals(new Marks(Set.of(-7L, 12L), 1234, 99), kept.marks());
        assertEquals(0, kept.damaged());
    }

    /** The flips also hit the headers, the table of contents and the tree's root. */
    @Test
    void aFlippedBitIsReportedAndCostsAtMostOnePage() {
        byte[] whole = fixture(CLOSED);
        Set<Entry> all = Set.copyOf(ForgetfulDisk.recover(whole).entries());
        for (int at = 0; at < whole.length; at += whole[at] == 0 ? 31 : 5) {
            byte[] content = whole.clone();
            content[at] ^= (byte) (1 << (at % 8));
            Kept kept = ForgetfulDisk.recover(content);
            assertTrue(all.containsAll(kept.entries()), "at " + at);
            assertTrue(kept.entries().size() >= (kept.damaged() == 0 ? KEYS : KEYS - KEYS_PER_PAGE), "at " + at);
        }
    }

    @Test
    void truncationIsReported() {
        byte[] whole = fixture(CLOSED);
        for (int length = 100; length < whole.length; length += 1000) {
            assertTrue(ForgetfulDisk.recover(Arrays.copyOf(whole, length)).damaged() > 0, length + " bytes");
        }
    }

    @Test
    void theFirstStartKeepsOneCopyOfTheOldFile(@TempDir Path folder) throws IOException {
        Path file = Files.write(folder.resolve("state"), fixture(CLOSED));
        for (int start = 0; start < 2; start++) {
            StoreFiles.Opened opened = StoreFiles.open(file, false);
            opened.store().close();
            assertEquals(KEYS, opened.kept().entries().size());
        }
        String[] copies = folder.toFile().list((parent, name) -> name.startsWith("state.format1-"));
        assertEquals(1, copies.length);
        assertArrayEquals(fixture(CLOSED), Files.readAllBytes(folder.resolve(copies[0])));
    }

    @Test
    void aConversionWithoutRoomLeavesTheFileAsItWas() {
        ForgetfulDisk disk = new ForgetfulDisk(fixture(CLOSED));
        disk.capacity = disk.length() + 8192;
        assertThrows(UncheckedIOException.class, () -> disk.open(false, LogStore.STEP_BYTES));
        assertArrayEquals(fixture(CLOSED), disk.afterKill());
    }
}
