package dev.hearsay.node.state.backup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.hearsay.api.InvalidBackup;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.fuzz.Allocation;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.params.provider.MethodSource;

/** Backups: any bytes are either refused, or are exactly what the writer makes of their entries. */
class BackupFuzz {
    private static final int HEADER_BYTES = 24;
    private static final int HEAD_BYTES = 24;

    static Stream<byte[]> files() throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        BackupWriter writer = new BackupWriter(file, 1);
        writer.write(Entry.of(new EntryId(StateKind.MAP, "flags", Bytes.of("dark"), 0), 0, 0, 9, Bytes.of("on")));
        writer.write(Entry.of(new EntryId(StateKind.SET, "zones", Bytes.of("eu"), 7), 0, 0, 0, Bytes.EMPTY));
        writer.write(
                Entry.of(new EntryId(StateKind.COUNTER, "größe", Bytes.EMPTY, 7), 0, 0, 0, Bytes.of(new byte[16])));
        writer.write(Entry.of(new EntryId(StateKind.REGISTER, "owner", Bytes.EMPTY, 7), 0, 0, 0, Bytes.of("ann")));
        writer.finish();
        return Stream.of(file.toByteArray());
    }

    @MethodSource("files")
    @FuzzTest
    void read(byte[] file) {
        Allocation.atMost(200_000 + 100L * file.length, () -> copy(file));
        copy(withRightChecksums(file));
    }

    private static void copy(byte[] file) {
        try {
            BackupReader reader = new BackupReader(new ByteArrayInputStream(file));
            ByteArrayOutputStream copy = new ByteArrayOutputStream();
            BackupWriter writer = new BackupWriter(copy, reader.takenMillis());
            for (Entry entry = reader.next(); entry != null; entry = reader.next()) {
                writer.write(entry);
            }
            writer.finish();
            assertArrayEquals(file, copy.toByteArray());
        } catch (InvalidBackup refused) {
            // The right answer to most inputs.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** No fuzzer guesses a checksum, and the checks of an entry come after it. */
    private static byte[] withRightChecksums(byte[] file) {
        ByteBuffer bytes = ByteBuffer.wrap(file.clone());
        CRC32C checksum = new CRC32C();
        checksum.update(file, 0, Math.min(HEADER_BYTES, file.length));
        for (int at = HEADER_BYTES; at < file.length; ) {
            long length = file[at] == 0 || at + HEAD_BYTES > file.length
                    ? 1
                    : HEAD_BYTES
                            + (file[at + 1] & 0xFF)
                            + bytes.getChar(at + 2)
                            + Integer.toUnsignedLong(bytes.getInt(at + 4));
            if (at + length + Integer.BYTES > file.length) {
                break;
            }
            checksum.update(file, at, (int) length);
            bytes.putInt(at + (int) length, (int) checksum.getValue());
            at += (int) length + Integer.BYTES;
        }
        return bytes.array();
    }
}
