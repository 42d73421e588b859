package dev.hearsay.core.state;

import static dev.hearsay.core.state.Replica.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Merging.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A process sets a register at 10 s and at 20 s with its clock an hour ahead, and restamps the second write at 30 s. */
class CorrectionsTest {
    private static final long WRITER = 0x1000_0000_0000_0001L;
    private static final long OTHER = 0x2000_0000_0000_0001L;
    private static final long SECOND = 1_000_000_000;
    private static final long LATER = 7200 * SECOND;
    private static final EntryId ID = new EntryId(StateKind.REGISTER, "leader", Bytes.EMPTY, WRITER);

    private final Entry first = Entry.of(ID, at(3610), WRITER, 0, bytes("first"));
    private final Entry second = Entry.of(ID, at(3620), WRITER, 0, bytes("second"));
    private final Entry restamped = second.stamped(at(20), 3_600_000);
    private final Replica writer = new Replica(WRITER, 0);
    private final Entry correction;

    CorrectionsTest() {
        writer.clock.restart();
        correction = restamp(writer).get(0);
        writer.merging.put(correction, writer.out);
        writer.merging.put(restamped, writer.out);
    }

    private List<Entry> restamp(Replica replica) {
        return replica.corrections.forRestamp(second, restamped, new Origins(), Long.MAX_VALUE, 30 * SECOND);
    }

    private static long at(long seconds) {
        return HybridClock.at(Replica.DAY + seconds * 1000);
    }

    private static Entry next(long seconds, long expires) {
        return Entry.of(ID, at(seconds), WRITER, expires, bytes("next")).from(WRITER + 1);
    }

    private static Entry deletion(Entry version) {
        return version.endedAt(at(4000), OTHER);
    }

    @Test
    void the_truly_latest_version_wins_in_any_order_of_arrival() {
        List<Entry> ascending = List.of(
                Entry.of(ID, at(5), WRITER, 0, bytes("before the jump")),
                first,
                deletion(first),
                restamped,
                deletion(restamped),
                next(40, 0),
                deletion(next(40, 0)),
                next(3615, 0),
                next(3700, 0));
        for (int seed = 0; seed < 200; seed++) {
            int count = 1 + seed % ascending.size();
            List<Entry> arriving = new ArrayList<>(ascending.subList(0, count));
            Collections.shuffle(arriving, new Random(seed));
            Replica reader = new Replica(OTHER, 0);
            reader.merge(seed % 2 == 0 ? correction : deletion(correction), LATER);
            arriving.forEach(version -> reader.merge(version, LATER));
            assertEquals(ascending.get(count - 1), reader.table.find(ID), "seed " + seed);
        }
    }

    @Test
    void deleting_a_write_under_its_wrong_stamp_deletes_it_but_not_its_successor() {
        assertEquals(Outcome.KNOWN, writer.merge(second, LATER));
        assertEquals(Outcome.TAKEN, writer.merge(deletion(second), LATER));
        assertEquals(Outcome.TAKEN, writer.merge(next(40, 0), LATER));
    }

    @Test
    void a_correction_lasts_as_long_as_the_version_that_it_protects() {
        assertTrue(correction.holds(Long.MAX_VALUE - 1));
        assertEquals(List.of(), after(next(40, 0)));
        assertEquals(
                Replica.DAY + 99_000,
                after(next(40, Replica.DAY + 99_000)).get(0).expires());
        assertTrue(after(next(3621, 0)).get(0).deleted());

        Entry ended = after(deletion(restamped)).get(0);
        assertTrue(ended.deleted());
        writer.merging.put(ended, writer.out);
        assertFalse(after(next(50, 0)).get(0).deleted());
    }

    private List<Entry> after(Entry write) {
        return writer.corrections.forWrite(restamped, write, 40 * SECOND);
    }

    @Test
    void beside_an_earlier_release_only_own_stamps_are_corrected_and_their_return_is_disputed() {
        Replica other = new Replica(OTHER, 0);
        assertEquals(1, restamp(other).size());
        other.clocks.hearEarlierRelease(0);
        assertEquals(List.of(), restamp(other));

        writer.clocks.hearEarlierRelease(LATER);
        assertEquals(Outcome.DISPUTED, writer.merge(first, LATER));
        assertEquals(restamped, writer.table.find(ID));
    }

    @Test
    void corrections_leave_a_fifth_of_the_state_free() {
        Replica small = new Replica(OTHER, 0, StateConfig.DEFAULTS.with(c -> c.maxEntries = 100));
        for (int i = 0; i < 80; i++) {
            assertEquals(1, restamp(small).size());
            small.write(new Write.MapPut("map", bytes("k" + i), Bytes.EMPTY, 0), 0);
        }
        assertEquals(List.of(), restamp(small));
    }

    @Test
    void a_version_vector_is_shared_only_if_several_origins_were_wrong_and_until_their_stamps_are_due() {
        writer.future.seen().note(second);
        assertEquals(List.of(), writer.corrections.forSetBack(30 * SECOND));

        writer.future.seen().note(OTHER, at(3615));
        Entry vector = writer.corrections.forSetBack(30 * SECOND).get(0);
        assertEquals(HybridClock.millis(at(3620)), vector.expires());
        assertFalse(VersionOrder.read(vector).covers(second));

        Origins learnt = new Origins();
        learnt.note(correction);
        assertFalse(learnt.includes(first));
        learnt.note(vector);
        assertTrue(learnt.includes(first));
        assertEquals(at(3615), learnt.last(OTHER));
    }

    @Test
    void a_malformed_correction_is_quarantined() {
        for (int length : new int[] {0, 24, 41}) {
            EntryId id = EntryId.first(StateKind.CORRECTION, "leader", Bytes.of(new byte[length]));
            assertEquals(Outcome.REFUSED, writer.merge(Entry.of(id, at(1), OTHER, 0, Bytes.EMPTY), LATER));
        }
    }

    /** Stores hold these bytes, so they must never change. */
    @Test
    void the_stored_form_is_fixed() {
        String key = "d0584e2b0566e17a019e707bc4a00000019e7044d62000001000000000000001019e707bc4a00000";
        assertEquals(key, correction.id().key().hex());
        assertEquals(
                new Correction(at(3620), at(20), Map.of(WRITER, at(3620))),
                Correction.of(EntryId.first(0, "leader", Bytes.of(HexFormat.of().parseHex(key)))));
        assertEquals("1000000000000001019e707bc4a00000", restamped.extra().hex());
        assertEquals("1000000000000002", next(40, 0).extra().hex());
        assertEquals(
                "1000000000000001019e707bc4a00000019e707b9d900000",
                second.replacing(first).extra().hex());
    }
}
