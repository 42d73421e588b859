package dev.hearsay.core.state;

import static dev.hearsay.core.state.Replica.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Merging.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A key is written at 10 s and at 20 s. A process whose clock is a month behind then overwrites it. */
class FloorTest {
    private static final long MONTH = 30 * 86_400;
    private static final long LATER = 100_000_000_000L;
    private static final EntryId ID = new EntryId(StateKind.MAP, "config", bytes("mode"), 0);

    private final Entry first = written(10, 1);
    private final Entry stored = written(20, 3);
    private final Entry behind = written(30 - MONTH, 5).above(stored);
    private final Replica reader = new Replica(99, 0);

    private static long at(long seconds) {
        return HybridClock.at(Replica.DAY + seconds * 1000);
    }

    private static Entry written(long seconds, long writer) {
        return Entry.of(ID, at(seconds), writer, 0, bytes("at " + seconds));
    }

    @Test
    void each_version_beats_its_predecessors_in_any_order_of_arrival() {
        Entry next = written(40 - MONTH, 7).following(behind);
        Entry furtherBehind = written(50 - 2 * MONTH, 9).above(next);
        Entry deletion = Entry.tombstone(ID, at(60 - MONTH), 11).following(furtherBehind);
        Entry right = written(70, 13).following(deletion);
        List<Entry> history = List.of(first, stored, behind, next, furtherBehind, deletion, right);
        for (int seed = 0; seed < 500; seed++) {
            List<Entry> arriving = new ArrayList<>(history);
            Collections.shuffle(arriving, new Random(seed));
            Replica replica = new Replica(99, 0);
            int latest = 0;
            for (Entry version : arriving) {
                replica.merge(version, LATER);
                assertEquals(history.indexOf(version) > latest, version.outranks(history.get(latest)));
                latest = Math.max(latest, history.indexOf(version));
                assertEquals(history.get(latest), replica.table.find(ID), "seed " + seed);
            }
        }
        assertEquals(Bytes.EMPTY, right.extra());
    }

    @Test
    void the_stored_field_is_the_stamp_that_was_replaced() {
        assertEquals(stored.stamp(), behind.replaced());
        assertEquals(behind, written(30 - MONTH, 5).replacing(stored));
    }

    @Test
    void concurrent_successors_are_ordered_by_time() {
        Entry later = written(60 - MONTH, 9).following(behind);
        reader.merge(written(50 - MONTH, 7).following(written(40 - MONTH, 7).following(behind)), LATER);
        assertEquals(Outcome.TAKEN, reader.merge(later, LATER));
    }

    @Test
    void a_deletion_or_an_expiry_is_remembered_as_if_it_had_happened_at_the_floor() {
        Entry expired = Entry.of(ID, behind.stamp(), 5, HybridClock.millis(at(31 - MONTH)), Bytes.EMPTY)
                .above(stored);
        for (Entry end : List.of(Entry.tombstone(ID, behind.stamp(), 5).above(stored), expired, expired.buried())) {
            Replica replica = new Replica(99, 0);
            replica.merge(end, LATER);
            replica.merging.dropUpTo(at(0), replica.out);
            assertEquals(Outcome.KNOWN, replica.merge(stored, LATER));
        }
    }

    @Test
    void a_successor_still_wins_after_it_is_restamped_below_the_floor() {
        Entry wrong = written(40, 7).following(behind);
        Correction correction = new Correction(wrong.stamp(), at(40 - MONTH), Map.of(7L, wrong.stamp()));
        reader.merge(behind, LATER);
        reader.merge(Entry.of(correction.id(ID), at(50 - MONTH), 7, 0, Bytes.EMPTY), LATER);
        assertEquals(Outcome.TAKEN, reader.merge(wrong.stamped(correction.right(), MONTH * 1000), LATER));
        assertEquals(Outcome.KNOWN, reader.merge(behind, LATER));
    }

    @Test
    void a_correction_lowers_the_floor_of_a_version_that_it_covers() {
        Entry restamped = stored.stamped(at(5), 15_000).withFloor(stored.stamp());
        Entry successor = written(25, 7);
        Correction correction = new Correction(at(25), at(2), Map.of(3L, at(20), 7L, at(25)));
        reader.merge(restamped, LATER);
        reader.merge(Entry.of(correction.id(ID), at(30), 7, 0, Bytes.EMPTY), LATER);
        assertEquals(Outcome.TAKEN, reader.merge(successor.stamped(at(2), 23_000), LATER));
        assertEquals(Outcome.KNOWN, reader.merge(restamped, LATER));
    }

    @Test
    void a_write_between_a_correction_and_its_restamped_version_wins() {
        Entry next = written(8, 99);
        Correction correction = new Correction(at(20), at(5), Map.of(3L, at(20)));
        reader.merge(stored, LATER);
        reader.merge(Entry.of(correction.id(ID), at(7), 3, 0, Bytes.EMPTY), LATER);
        reader.corrections.forOverwriting(stored, next, LATER).forEach(each -> reader.merge(each, LATER));
        reader.merge(next, LATER);
        assertEquals(Outcome.KNOWN, reader.merge(stored.stamped(at(5), 15_000).withFloor(stored.stamp()), LATER));
    }

    @Test
    void a_store_keeps_an_own_waiting_entry_only_if_others_were_in_sync_at_such_a_time() {
        for (long inSync : new long[] {0, at(15)}) {
            SharedState state = new SharedState(AdmissionTest.node(reader.counters), StateConfig.DEFAULTS);
            state.onClock(Replica.DAY - MONTH * 1000, 0);
            state.restore(List.of(stored), inSync, Set.of(stored.writer()), 0, reader.out);
            assertEquals(inSync != 0, state.isProvisional(written(30 - MONTH, 5)));
        }
    }

    @Test
    void a_member_of_an_earlier_release_can_overwrite_it_while_clocks_are_below_the_floor() {
        Replica replica = new Replica(99, -MONTH * 1000);
        replica.clocks.hearEarlierRelease(LATER);
        replica.merge(behind, LATER);
        assertEquals(Outcome.TAKEN, replica.merge(written(40 - MONTH, 7), LATER));
        assertEquals(Outcome.KNOWN, replica.merge(behind, LATER));
    }

    @Test
    void a_predecessor_that_an_earlier_release_prefers_is_disputed() {
        reader.clocks.hearEarlierRelease(LATER);
        reader.merge(behind, LATER);
        assertEquals(Outcome.DISPUTED, reader.merge(first, LATER));
    }
}
