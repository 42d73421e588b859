package dev.hearsay.core.state;

import static dev.hearsay.core.state.Replica.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Counters;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.core.Timer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node's write at 600 s loses to one at 601 s, and its clock is set back to 0. A third member has restamped a write of 610 s. */
class DisplacedVersionsTest {
    private static final EntryId ID = new EntryId(StateKind.MAP, "config", bytes("mode"), 0);
    private static final long SECOND_WRITER = 7;
    private static final long THIRD_WRITER = 9;

    private final Entry second = Entry.of(ID, at(601), SECOND_WRITER, 0, bytes("second"));
    private final Entry third =
            Entry.of(ID, at(610), THIRD_WRITER, 0, bytes("third")).stamped(at(10), 600_000);
    private final SharedState state = new SharedState(AdmissionTest.node(new Counters()), StateConfig.DEFAULTS);
    private final Queue<StateFrame.Chunk> replies = new ArrayDeque<>();
    private final Outbox out = new Replica.Ears() {
        @Override
        public void reply(long stream, StreamMessage reply) {
            replies.add((StateFrame.Chunk) ((StreamMessage.StateExchange) reply).frame());
        }

        @Override
        public void schedule(long delayNanos, Timer timer) {}
    };

    @BeforeEach
    void loseAndSetBack() {
        state.onClock(Replica.DAY + 600_000, 0);
        state.write(new Write.MapPut(ID.collection(), ID.key(), bytes("own"), 0), 0, out);
        assertTrue(confirms(second));
        state.onClock(Replica.DAY, 0);
    }

    @Test
    void an_offer_is_not_confirmed_while_its_entry_is_postponed() {
        correct(Map.of(SECOND_WRITER, at(601), THIRD_WRITER, at(610)));
        assertFalse(confirms(third));
        assertEquals(second, state.entries().get(ID));
    }

    @Test
    void the_own_write_does_not_return_against_a_new_one_although_no_other_clock_is_known() {
        EntryId id = new Correction(at(601), at(5) - 1, Map.of(SECOND_WRITER, at(601))).id(ID);
        assertTrue(confirms(Entry.of(id, at(5), THIRD_WRITER, 0, Bytes.EMPTY)));
        Entry fresh = Entry.of(ID, at(5), THIRD_WRITER, 0, bytes("new"));
        assertFalse(confirms(fresh));
        assertEquals(second, state.entries().get(ID));
        state.onClock(Replica.DAY + 700_000, 0);
        assertFalse(confirms(fresh));
        assertEquals(second, state.entries().get(ID));
    }

    @Test
    void a_holder_names_the_origins_that_a_newcomer_has_missed() {
        Entry loser = Entry.of(ID, at(590), 3, 0, bytes("loser"));
        Entry fresh = Entry.of(ID, at(5), THIRD_WRITER, 0, bytes("new"));
        EntryId id =
                new Correction(at(601), at(5) - 1, Map.of(state.replica(), at(600), SECOND_WRITER, at(601))).id(ID);
        state.onClock(Replica.DAY + 600_000, 0);
        assertTrue(confirms(loser));
        state.onClock(Replica.DAY, 0);
        assertTrue(confirms(Entry.of(id, at(5), THIRD_WRITER, 0, Bytes.EMPTY)));
        assertTrue(confirms(fresh));
        state.onClock(Replica.DAY + 700_000, 0);
        assertTrue(confirms(loser));
        assertEquals(fresh, state.entries().get(ID));
    }

    @Test
    void nothing_is_postponed_if_the_correction_covers_the_own_write_too() {
        correct(Map.of(state.replica(), at(600), SECOND_WRITER, at(601), THIRD_WRITER, at(610)));
        assertTrue(confirms(third));
        assertEquals(third, state.entries().get(ID));
    }

    @Test
    void what_had_lost_to_a_displaced_version_is_corrected_with_it() {
        Entry loser = Entry.of(ID, at(602), 3, 0, bytes("loser"));
        state.onClock(Replica.DAY + 600_000, 0);
        assertTrue(confirms(Entry.of(ID, at(603), 5, 0, bytes("displaced"))));
        assertTrue(confirms(loser));
        assertTrue(confirms(Entry.of(ID, at(604), SECOND_WRITER, 0, bytes("fourth"))));
        state.onClock(Replica.DAY, 0);
        correct(Map.of(state.replica(), at(600), SECOND_WRITER, at(604), THIRD_WRITER, at(610)));
        assertTrue(confirms(third));
        state.onClock(Replica.DAY + 700_000, 0);
        assertTrue(confirms(loser));
        assertEquals(third, state.entries().get(ID));
    }

    @Test
    void a_version_that_lost_to_a_fresh_write_is_corrected_with_it() {
        Entry unseen = Entry.of(ID, at(700), 3, 0, bytes("unseen"));
        Entry restamped = overwriteAt701AndRestamp(unseen, 701);
        assertEquals(restamped, state.entries().get(ID));
        assertTrue(confirms(unseen));
        assertEquals(restamped, state.entries().get(ID));
    }

    @Test
    void a_version_that_lost_to_a_delayed_write_returns() {
        Entry unseen = Entry.of(ID, at(700), 3, 0, bytes("unseen"));
        overwriteAt701AndRestamp(unseen, 704);
        assertEquals(unseen, state.entries().get(ID));
    }

    private Entry overwriteAt701AndRestamp(Entry unseen, long arrivalSeconds) {
        state.onClock(Replica.DAY + arrivalSeconds * 1000, 0);
        assertTrue(confirms(unseen));
        assertTrue(confirms(Entry.of(ID, at(701), SECOND_WRITER, 0, bytes("next"))));
        EntryId id = new Correction(at(750), at(660), Map.of(SECOND_WRITER, at(701), THIRD_WRITER, at(750))).id(ID);
        assertTrue(confirms(Entry.of(id, at(661), THIRD_WRITER, 0, Bytes.EMPTY)));
        Entry restamped = Entry.of(ID, at(750), THIRD_WRITER, 0, bytes("last")).stamped(at(660), 90_000);
        assertTrue(confirms(restamped));
        return restamped;
    }

    private void correct(Map<Long, Long> origins) {
        EntryId id = new Correction(at(610), at(10), origins).id(ID);
        assertTrue(confirms(Entry.of(id, at(11), THIRD_WRITER, 0, Bytes.EMPTY)));
    }

    private boolean confirms(Entry entry) {
        state.onRequest(1, new StateFrame.Offer(List.of(entry)), 0, out);
        return !replies.remove().more();
    }

    private static long at(long seconds) {
        return HybridClock.at(Replica.DAY + seconds * 1000);
    }
}
