package dev.hearsay.core.state;

import static dev.hearsay.core.state.Replica.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.merge.Merging.Outcome;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A key is written at 10 s and at 20 s. A process whose clock is a month behind then overwrites it. */
class FloorTest {
    private static final long MONTH = 30 * 86_400;
    private static final long LATER = 100_000_000_000L;
    private static final EntryId ID = new EntryId(StateKind.MAP, "config", bytes("mode"), 0);

    private final Entry first = written(10, 1);
    private final Entry stored = written(20, 3);
    private final Entry behind = written(30 - MONTH, 5).superseding(stored);
    private final Replica reader = new Replica(99, 0);

    private static long at(long seconds) {
        return HybridClock.at(Replica.DAY + seconds * 1000);
    }

    private static Entry written(long seconds, long writer) {
        return Entry.of(ID, at(seconds), writer, 0, bytes("at " + seconds));
    }

    @Seeded(500)
    void each_version_beats_its_predecessors_in_any_order_of_arrival(RandomSeeds seeds) {
        Entry next = written(40 - MONTH, 7).superseding(behind);
        Entry furtherBehind = written(50 - 2 * MONTH, 9).superseding(next);
        Entry deletion = Entry.tombstone(ID, at(60 - MONTH), 11).superseding(furtherBehind);
        Entry right = written(70, 13).superseding(deletion);
        List<Entry> history = List.of(first, stored, behind, next, furtherBehind, deletion, right);
        for (long seed : seeds) {
            List<Entry> arriving = new ArrayList<>(history);
            Collections.shuffle(arriving, new Random(seed));
            Replica replica = new Replica(99, 0);
            int latest = 0;
            for (Entry version : arriving) {
                replica.merge(version, LATER);
                assertEquals(history.indexOf(version) > latest, version.supersedes(history.get(latest)));
                latest = Math.max(latest, history.indexOf(version));
                assertEquals(history.get(latest), replica.table.find(ID));
            }
        }
        assertEquals(Bytes.EMPTY, right.extra());
    }

    @Test
    void the_stored_field_is_the_stamp_that_was_replaced() {
        assertEquals(
                String.format("%016x%016x%016x", 5, behind.stamp(), stored.stamp()),
                behind.extra().hex());
    }

    @Test
    void concurrent_successors_are_ordered_by_time() {
        Entry later = written(60 - MONTH, 9).superseding(behind);
        reader.merge(written(50 - MONTH, 7).superseding(written(40 - MONTH, 7).superseding(behind)), LATER);
        assertEquals(Outcome.TAKEN, reader.merge(later, LATER));
    }

    @Test
    void a_deletion_or_an_expiry_is_remembered_as_if_it_had_happened_at_the_floor() {
        Entry expired = Entry.of(ID, behind.stamp(), 5, HybridClock.millis(at(31 - MONTH)), Bytes.EMPTY)
                .superseding(stored);
        for (Entry end : List.of(
                Entry.tombstone(ID, behind.stamp(), 5).superseding(stored), expired, expired.expiryTombstone())) {
            Replica replica = new Replica(99, 0);
            replica.merge(end, LATER);
            replica.merging.dropUpTo(at(0), replica.out);
            assertEquals(Outcome.KNOWN, replica.merge(stored, LATER));
        }
    }

    @Test
    void a_key_that_is_written_again_by_a_slow_clock_survives_the_return_of_its_dropped_tombstone() {
        Entry tombstone = stored.deletedAt(at(21), 3);
        reader.merge(tombstone, LATER);
        reader.merging.dropUpTo(at(21), reader.out);
        reader.clock.set(0, LATER);
        reader.merge(first, LATER);

        reader.write(new Write.MapPut("config", ID.key(), bytes("again"), 0), LATER);

        assertEquals(Outcome.KNOWN, reader.merge(tombstone, LATER));
    }
}
