package dev.hearsay.core.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.merge.Merging.Outcome;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A process of 0.3 sets a register at 10 s and at 20 s with its clock an hour ahead, and then restamps the second write. */
class StoredCorrectionsTest {
    private static final long WRITER = 0x1000_0000_0000_0001L;
    private static final long OTHER = 0x2000_0000_0000_0001L;
    private static final long NOW = 40_000_000_000L;
    private static final EntryId ID = new EntryId(StateKind.REGISTER, "leader", Bytes.EMPTY, WRITER);
    /** This key, and the extras and hashes below, are what 0.3 writes. */
    private static final Bytes KEY =
            hex("d0584e2b0566e17a019e707bc4a00000019e7044d62000001000000000000001019e707bc4a00000");

    private final Entry first = Entry.of(ID, at(3610), WRITER, 0, Replica.bytes("first"));
    private final Entry second = Entry.of(ID, at(3620), WRITER, 0, Replica.bytes("second"));
    private final Entry restamped = stored(20, "second", "1000000000000001019e707bc4a00000", 0x26F59D676AB74272L);
    private final Entry next = stored(40, "next", "1000000000000002", 0x60F9FA852E9469BAL);
    private final Entry correction = correction(KEY);
    private final Replica reader = new Replica(OTHER, 0);

    @Seeded(200)
    void the_truly_latest_version_wins_in_any_order_of_arrival(RandomSeeds seeds) {
        List<Entry> ascending = List.of(
                Entry.of(ID, at(5), WRITER, 0, Bytes.EMPTY),
                first,
                deletion(first),
                second,
                restamped,
                deletion(second),
                deletion(restamped),
                next,
                deletion(next),
                stored(3615, "next", "1000000000000002", 0xA8B7F8C2422A5943L));
        for (long seed : seeds) {
            int count = 1 + (int) (seed % ascending.size());
            List<Entry> arriving = new ArrayList<>(ascending.subList(0, count));
            Collections.shuffle(arriving, new Random(seed));
            Replica replica = new Replica(OTHER, 0);
            replica.merge(seed % 3 == 0 ? deletion(correction) : correction, NOW);

            arriving.forEach(version -> replica.merge(version, NOW));

            assertEquals(ascending.get(count - 1), replica.table.find(ID));
        }
    }

    @Test
    void a_new_write_beats_the_wrong_stamp_by_itself_and_makes_the_correction_obsolete() {
        reader.merge(correction, NOW);
        reader.merge(restamped, NOW);

        Entry write =
                reader.write(new Write.Restore(List.of(next), true, 0), NOW).get(0);

        assertTrue(write.supersedes(second));
        assertEquals(Outcome.KNOWN, reader.merge(second, NOW));
        assertEquals(List.of(correction), reader.merging.obsoleteCorrections(restamped));
    }

    @Test
    void a_drop_notice_deletes_nothing() {
        reader.merge(second, NOW);

        reader.merge(Entry.tombstone(ID, second.stamp(), 0), NOW);

        assertEquals(second, reader.table.find(ID));
    }

    @Test
    void a_malformed_correction_is_quarantined() {
        for (int length : new int[] {0, 24, 41}) {
            assertEquals(Outcome.REFUSED, reader.merge(correction(Bytes.of(new byte[length])), NOW));
        }
    }

    private static Entry correction(Bytes key) {
        return Entry.of(EntryId.first(StateKind.CORRECTION, "leader", key), at(30), WRITER, 0, Bytes.EMPTY);
    }

    private static Entry stored(long seconds, String value, String extra, long hash) {
        return new Entry(ID, at(seconds), false, at(seconds), WRITER, 0, Replica.bytes(value), hex(extra), hash);
    }

    private static Entry deletion(Entry version) {
        return version.deletedAt(at(4000), OTHER);
    }

    private static Bytes hex(String digits) {
        return Bytes.of(HexFormat.of().parseHex(digits));
    }

    private static long at(long seconds) {
        return HybridClock.at(Replica.DAY + seconds * 1000);
    }
}
