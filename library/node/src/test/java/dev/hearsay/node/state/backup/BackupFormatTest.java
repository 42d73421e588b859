package dev.hearsay.node.state.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.InvalidBackup;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.node.file.AtomicFile;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The backup format of library/node/design/backup-format.md. The fixture never changes. */
class BackupFormatTest {
    private static final long TAKEN = 1_767_225_600_000L;

    private static final List<Entry> ENTRIES = List.of(
            entry(StateKind.MAP, "flags", Bytes.of("dark"), 0, 0, Bytes.of("on\n")),
            entry(StateKind.MAP, "Карта", Bytes.of((byte) 0xFF, (byte) 0), 0, 4_102_444_800_000L, Bytes.EMPTY),
            entry(StateKind.SET, "zones", Bytes.of("eu"), 7, 0, Bytes.EMPTY),
            entry(
                    StateKind.COUNTER,
                    "visits",
                    Bytes.EMPTY,
                    -3,
                    0,
                    Bytes.of(HexFormat.of().parseHex("00000000000000050000000000000002"))),
            entry(StateKind.REGISTER, "owner", Bytes.EMPTY, 7, 0, Bytes.of("ann")),
            entry(StateKind.REGISTER, "owner", Bytes.EMPTY, 9, 0, Bytes.of("bob")));

    private static Entry entry(int kind, String name, Bytes key, long owner, long expires, Bytes value) {
        return Entry.of(new EntryId(kind, name, key, owner), 0, 0, expires, value);
    }

    private static byte[] fixture() throws IOException {
        try (InputStream in = BackupFormatTest.class.getResourceAsStream("version-1.backup")) {
            return in.readAllBytes();
        }
    }

    private static byte[] write(List<Entry> entries) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        BackupWriter writer = new BackupWriter(out, TAKEN);
        for (Entry entry : entries) {
            writer.write(entry);
        }
        writer.finish();
        return out.toByteArray();
    }

    private static List<Entry> read(byte[] file) throws IOException {
        BackupReader reader = new BackupReader(new ByteArrayInputStream(file));
        List<Entry> entries = new ArrayList<>();
        for (Entry entry = reader.next(); entry != null; entry = reader.next()) {
            entries.add(entry);
        }
        return entries;
    }

    private static void assertRefused(String saying, byte[] file) {
        String message = assertThrows(InvalidBackup.class, () -> read(file)).getMessage();
        assertTrue(message.contains(saying), message);
    }

    @Test
    void version1IsReadAndWrittenByteForByte() throws IOException {
        assertEquals(ENTRIES, read(fixture()));
        assertEquals(TAKEN, new BackupReader(new ByteArrayInputStream(fixture())).takenMillis());
        assertArrayEquals(fixture(), write(ENTRIES));
    }

    @Test
    void theLongestNameKeyAndValueFit() throws IOException {
        List<Entry> longest = List.of(
                entry(StateKind.MAP, "n".repeat(255), Bytes.of(new byte[512]), 0, 0, Bytes.of(new byte[1 << 20])));
        assertEquals(longest, read(write(longest)));
    }

    @Test
    void factsAndTombstonesAreLeftOut() throws IOException {
        Entry fact = entry(StateKind.FACT, "web-1", Bytes.of("zone"), 0, 0, Bytes.of("a"));
        assertEquals(List.of(), read(write(List.of(fact, ENTRIES.get(0).deletedAt(1, 1)))));
    }

    @Test
    void aFileThatIsCutAnywhereIsRefused() throws IOException {
        byte[] file = fixture();
        assertRefused("empty", new byte[0]);
        for (int length = 1; length < file.length; length++) {
            assertRefused("cut off at byte " + length, Arrays.copyOf(file, length));
        }
    }

    @Test
    void everyFlippedBitIsNoticed() throws IOException {
        byte[] file = fixture();
        for (int bit = 0; bit < 8 * file.length; bit++) {
            byte[] damaged = file.clone();
            damaged[bit / 8] ^= (byte) (1 << bit % 8);
            assertRefused("", damaged);
        }
    }

    @Test
    void aMissingRecordIsNoticed() throws IOException {
        String file = new String(fixture(), ISO_8859_1);
        int end = 5;
        int second = write(ENTRIES.subList(0, 1)).length - end;
        int third = write(ENTRIES.subList(0, 2)).length - end;
        assertRefused(
                "record 2, at byte " + second,
                (file.substring(0, second) + file.substring(third)).getBytes(ISO_8859_1));
    }

    @Test
    void entriesThatOtherMembersWouldRefuseAreRefused() throws IOException {
        for (Entry invalid : List.of(
                entry(StateKind.MAP, "m", Bytes.EMPTY, 7, 0, Bytes.EMPTY),
                entry(StateKind.MAP, "", Bytes.EMPTY, 0, 0, Bytes.EMPTY),
                entry(StateKind.SET, "s", Bytes.EMPTY, 0, 0, Bytes.EMPTY),
                entry(StateKind.COUNTER, "c", Bytes.EMPTY, 7, 0, Bytes.of("1")),
                entry(StateKind.REGISTER, "r", Bytes.of("key"), 7, 0, Bytes.EMPTY))) {
            assertRefused("damaged: record 1", write(List.of(invalid)));
        }
    }

    @Test
    void aRefusalSaysWhatHappenedToTheFile() throws IOException {
        String file = new String(fixture(), ISO_8859_1);
        assertRefused("not a backup", "[{\"key\": \"a\", \"flags\": 0}]".getBytes(UTF_8));
        assertRefused("format version 12", file.replace("state 1", "state 12").getBytes(ISO_8859_1));
        assertRefused("gzip", new byte[] {0x1F, (byte) 0x8B, 8, 0});
        assertRefused("converted as text", file.replace("\n", "\r\n").getBytes(ISO_8859_1));
        assertRefused("converted as text", ("\uFEFF" + file).getBytes(UTF_8));
        assertRefused("converted as text", ("\uFEFF" + file).getBytes(UTF_16LE));
        assertRefused("converted as text", file.getBytes(UTF_16));
        assertRefused("one backup at a time", (file + file).getBytes(ISO_8859_1));
    }

    @Test
    void aFailedExportLeavesTheEarlierFileAndNoOther(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("state.backup"), "good");
        assertThrows(
                IOException.class,
                () -> AtomicFile.save(file, out -> {
                    out.write(new byte[100]);
                    throw new IOException("No space left on device");
                }));
        assertEquals("good", Files.readString(file));
        try (Stream<Path> files = Files.list(folder)) {
            assertEquals(List.of(file), files.toList());
        }
    }

    @Test
    void anExportThroughALinkReplacesItsTargetWithAPrivateFile(@TempDir Path folder) throws IOException {
        Path target = Files.writeString(folder.resolve("state.backup"), "old");
        Path link = Files.createSymbolicLink(folder.resolve("latest"), target);
        AtomicFile.save(link, out -> new BackupWriter(out, TAKEN).finish());
        assertTrue(Files.isSymbolicLink(link));
        assertEquals(List.of(), read(Files.readAllBytes(target)));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(target)));
    }
}
