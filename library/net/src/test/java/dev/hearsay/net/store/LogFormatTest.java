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
import dev.hearsay.net.store.EntryStore.Kept;
import dev.hearsay.net.store.EntryStore.Marks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The format of library/net/design/state-file-format.md. The fixtures have each type of record, and never change. */
class LogFormatTest {
    private static final Entry VALUE =
            Entry.of(new EntryId(StateKind.MAP, "größe", Bytes.of("a"), 0), 5, 7, 99, Bytes.of("on"));
    private static final Entry DROPPED =
            Entry.of(new EntryId(StateKind.MAP, "m", Bytes.of("b"), 0), 6, 7, 0, Bytes.EMPTY);
    private static final Entry TOMBSTONE = Entry.of(
                    new EntryId(StateKind.SET, "zones", Bytes.of("eu"), -7), 8, -7, 0, Bytes.EMPTY)
            .deletedAt(9, 3);
    private static final Marks MARKS = new Marks(Set.of(-7L), 4, 6);

    static byte[] written() throws IOException {
        ForgetfulDisk disk = new ForgetfulDisk(new byte[0]);
        LogFile log = new LogFile(disk, 512, new LogHeader(42, LogHeader.FRONT - 1000, 1000, 1000, 1000, 0), 1000);
        log.trim();
        log.append(List.of(VALUE, DROPPED), List.of(), null, true);
        log.append(List.of(TOMBSTONE), List.of(DROPPED.id()), MARKS, false);
        return disk.afterKill();
    }

    private static byte[] fixture() {
        return StoreWorkload.fixture("killed-format-2.db");
    }

    @Test
    void theFixtureIsRead() {
        assertEquals(new Kept(List.of(VALUE, TOMBSTONE), MARKS, 0), ForgetfulDisk.recover(fixture()));
    }

    @Test
    void theWriterProducesTheFixture() throws IOException {
        assertArrayEquals(fixture(), written());
    }

    private static Entry lapsing(int key) {
        EntryId id = new EntryId(StateKind.MAP, "sessions", Bytes.of("key" + key), 0);
        return Entry.of(id, 5, 7, 60_000, Bytes.of("on")).hidingUntil(60_000);
    }

    @Test
    void aFixtureWithLapsesThatWasKilledInACompactionIsRead() throws IOException {
        byte[] content = StoreWorkload.fixture("compacting-0.8.db");
        LogHeader header = LogHeader.read(new ForgetfulDisk(content));
        assertTrue(header.round() > header.start());

        Kept kept = ForgetfulDisk.recover(content);
        assertEquals(0, kept.damaged());
        assertEquals(
                IntStream.range(0, 40).mapToObj(LogFormatTest::lapsing).collect(Collectors.toSet()),
                Set.copyOf(kept.entries()));
        kept.entries().forEach(entry -> assertEquals(60_000, entry.hidesUntil()));
    }

    @Test
    void aLaterFormatIsRefusedUntouched() {
        ByteBuffer later = ByteBuffer.wrap(fixture()).putInt(98, 3);
        ForgetfulDisk disk = new ForgetfulDisk(
                later.putInt(508, LogRecords.checksum(later, 0, 508)).array());
        HearsayException refused = assertThrows(HearsayException.class, () -> disk.open(false, 512));
        assertTrue(refused.getMessage().contains("has format 3"), refused::toString);
        assertArrayEquals(later.array(), disk.afterKill());
    }

    @Test
    void aDamagedCopyOfTheHeaderCostsNothing() {
        for (int at = 0; at < LogHeader.BYTES; at++) {
            byte[] content = fixture();
            content[at] ^= 1;
            assertEquals(
                    List.of(VALUE, TOMBSTONE), ForgetfulDisk.recover(content).entries(), "at " + at);
        }
    }
}
