package dev.hearsay.core.state.spread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Address;
import dev.hearsay.core.Counters;
import dev.hearsay.core.Message;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.core.state.AdmissionTest;
import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.Replica;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.merge.StateContext;
import dev.hearsay.core.state.table.StateTable;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Asking again must not swamp members that answer late because they are busy. */
class RequestedEntriesTest {
    private static final long MILLI = 1_000_000;
    private static final Address FIRST = Address.ipv4(10, 0, 0, 1, 7946);
    private static final Address SECOND = Address.ipv4(10, 0, 0, 2, 7946);

    private final Counters counters = new Counters();
    private final RequestedEntries requested = new RequestedEntries(
            new StateContext(
                    StateConfig.DEFAULTS,
                    1,
                    new StateTable(1, (_, _) -> {}),
                    new HybridClock(StateConfig.DEFAULTS.skewNanos()),
                    counters),
            new Sending(AdmissionTest.node(counters), 1 << 20, new StateTable(1, (_, _) -> {})));
    private final List<Address> packets = new ArrayList<>();
    private final List<Address> streams = new ArrayList<>();
    private final Outbox out = new Replica.Ears() {
        @Override
        public void send(Address to, Message message) {
            packets.add(to);
        }

        @Override
        public void open(long stream, Address to, StreamMessage request) {
            streams.add(to);
        }
    };

    @Test
    void a_member_gets_one_request_for_all_entries_that_are_late() {
        announce(0, 20, FIRST, 0);
        announce(0, 20, SECOND, 0);
        requested.askAgain(30 * MILLI, out);
        assertEquals(List.of(SECOND), packets);
        requested.askAgain(90 * MILLI, out);
        assertEquals(List.of(SECOND), streams);
    }

    @Test
    void the_wait_follows_the_measured_round_trip() {
        announce(0, 1, FIRST, 0);
        requested.onPacket(0, FIRST, 150 * MILLI);
        requested.remove(0);
        announce(1, 1, FIRST, 200 * MILLI);
        announce(1, 1, SECOND, 200 * MILLI);
        requested.askAgain(355 * MILLI, out);
        assertEquals(List.of(), packets);
        requested.askAgain(400 * MILLI, out);
        assertEquals(List.of(SECOND), packets);
    }

    @Test
    void the_wait_grows_with_the_number_of_missing_entries() {
        announce(0, 100, FIRST, 0);
        announce(0, 100, SECOND, 0);
        requested.askAgain(100 * MILLI, out);
        assertEquals(List.of(), packets);
        requested.askAgain(120 * MILLI, out);
        assertEquals(List.of(SECOND), packets);
    }

    @Test
    void streams_fetch_only_a_few_late_entries_each_second() {
        for (int round = 0; round < 20; round++) {
            announce(round * 10, 10, FIRST, round * 50L * MILLI);
            requested.askAgain((round * 50L + 30) * MILLI, out);
            for (int i = 0; i < 10; i++) {
                requested.remove(round * 10L + i);
            }
        }
        // Of 200: the burst of 24, and what 0.95 s add.
        assertEquals(47, counters.get(Counters.Counter.STATE_WANTED));
    }

    @Test
    void what_an_overload_has_left_makes_room_after_two_exchanges() {
        announce(0, RequestedEntries.MAX_AWAITED, FIRST, 0);
        announce(0, RequestedEntries.MAX_AWAITED, SECOND, 0);
        requested.askAgain(1_999 * MILLI, out);
        assertFalse(requested.add(-1, FIRST, false, 1_999 * MILLI));
        requested.askAgain(2_000 * MILLI, out);
        assertTrue(requested.add(-1, FIRST, false, 2_000 * MILLI));
        assertEquals(1, requested.size());
        assertEquals(List.of(), packets);
    }

    private void announce(int first, int count, Address from, long now) {
        for (int hash = first; hash < first + count; hash++) {
            requested.add(hash, from, false, now);
        }
    }
}
