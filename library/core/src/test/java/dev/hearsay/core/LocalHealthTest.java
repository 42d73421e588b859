package dev.hearsay.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Counters.Counter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalHealthTest {
    private static final long MS = 1_000_000;
    private static final long START = -77_000 * MS;

    private final Counters counters = new Counters();
    private final Said out = new Said();
    private final LocalHealth health = new LocalHealth(Config.lan(), counters);

    /** An outbox of which only events come. */
    private static final class Said implements Outbox {
        final List<Event> events = new ArrayList<>();

        @Override
        public void send(Address to, Message message) {
            throw new AssertionError();
        }

        @Override
        public void open(long stream, Address to, StreamMessage request) {
            throw new AssertionError();
        }

        @Override
        public void reply(long stream, StreamMessage reply) {
            throw new AssertionError();
        }

        @Override
        public void close(long stream) {
            throw new AssertionError();
        }

        @Override
        public void schedule(long delayNanos, Timer timer) {
            throw new AssertionError();
        }

        @Override
        public void emit(Event event) {
            events.add(event);
        }
    }

    private void late(long atMillis, long lagMillis) {
        health.report(new Load(lagMillis * MS, 0, 0, false), START + atMillis * MS, out);
    }

    private boolean away(long atMillis) {
        return health.away(START + atMillis * MS, START + atMillis * MS, out);
    }

    @ParameterizedTest
    @CsvSource({"0,0", "124,0", "125,1", "249,1", "250,2", "499,2", "500,3", "60000,3"})
    void the_score_follows_the_lag_as_the_table_says(long lagMillis, int floor) {
        assertEquals(floor, LocalHealth.floorOfLag(lagMillis * MS, 500 * MS));
        late(0, lagMillis);
        assertEquals(floor, health.score());
        assertEquals(lagMillis >= 250, away(1));
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, false", "20, true", "250, true"})
    void a_node_is_behind_only_if_it_works_for_long_without_getting_to_its_timers(long millisPerInput, boolean behind) {
        for (int input = 0; input < 64; input++) {
            late(input * millisPerInput, 2000 + input * millisPerInput);
        }
        assertEquals(behind, health.isBehind());

        late(20_000, 2000);
        assertFalse(health.isBehind());
    }

    @ParameterizedTest
    @CsvSource({"0,0", "255,0", "256,1", "511,1", "512,2", "1023,2", "1024,3"})
    void the_score_follows_the_unsent_bytes_as_the_table_says(long kib, int floor) {
        assertEquals(floor, LocalHealth.floorOfUnsent(kib << 10));
        health.report(new Load(0, 0, kib << 10, false), START, out);
        assertEquals(floor, health.score());
        assertFalse(away(1));
    }

    /** The node runs every 100 ms for a second, and then not for the gap. Its timers are 2 s late throughout. */
    @ParameterizedTest
    @CsvSource({"true,100,false", "true,249,false", "true,250,true", "false,100,true"})
    void a_busy_node_that_has_read_its_packets_was_away_only_while_it_did_not_run(
            boolean hasReadPackets, long gapMillis, boolean away) {
        late(0, 0);
        for (long at = 100; at <= 1000; at += 100) {
            health.report(new Load(2000 * MS, 0, 0, hasReadPackets), START + at * MS, out);
        }
        long now = START + (1000 + gapMillis) * MS;
        health.report(new Load(2000 * MS, 0, 0, hasReadPackets), now, out);

        assertEquals(away, health.away(now - 2000 * MS, now, out));
        assertEquals(3, health.score());
    }

    /** Runs inputs of that length, with timers that are late throughout, and returns when the last one ends. */
    private long work(long fromMillis, long forMillis, long millisPerInput, boolean hasReadPackets) {
        long at = fromMillis;
        while (at < fromMillis + forMillis) {
            at += millisPerInput;
            health.report(new Load((millisPerInput + 2000) * MS, 0, 0, hasReadPackets), START + at * MS, out);
        }
        return at;
    }

    @ParameterizedTest
    @CsvSource({
        "true,   250,  9000, true",
        "true,   250, 11000, false",
        "true,  1000,  9000, true",
        "true,  1000, 11000, false",
        "true,  3999, 15000, false",
        "true,  4000, 60000, true",
        "false,  250, 60000, true"
    })
    void a_node_whose_inputs_look_like_short_pauses_judges_after_ten_periods_if_it_reads_its_packets(
            boolean hasReadPackets, long millisPerInput, long forMillis, boolean away) {
        late(0, 0);

        assertEquals(away, away(work(0, forMillis, millisPerInput, hasReadPackets)));
    }

    /** The node has needed 300 ms for each input for a minute, and judges. Then comes a gap. */
    @ParameterizedTest
    @CsvSource({
        // The probes of such a node wait longer than this.
        "3000, 3000, true, false",
        "4000, 4000, true, true",
        // Packets are left in the socket.
        "300, 2000, false, true",
        // The load has ended, and this is an ordinary pause.
        "5000, 700, true, true"
    })
    void a_slow_node_that_judges_still_heeds_a_real_pause(
            long gapMillis, long lagMillis, boolean hasReadPackets, boolean away) {
        late(0, 0);
        long at = work(0, 60_000, 300, true) + gapMillis;

        health.report(new Load(lagMillis * MS, 0, 0, hasReadPackets), START + at * MS, out);

        assertEquals(away, away(at));
        assertFalse(away(work(at, 11_000, 300, true)));
    }

    @Test
    void silence_counts_again_one_period_after_a_pause_and_the_score_falls_by_one_each_period() {
        late(0, 700);
        assertTrue(away(999));
        assertFalse(away(1_000));
        health.advance(START + 1_999 * MS);
        assertEquals(2, health.score());
        health.advance(START + 60_000 * MS);
        assertEquals(0, health.score());
    }

    @Test
    void the_worst_lag_is_that_of_the_last_minute() {
        late(0, 200);
        late(15_000, 40);
        assertEquals(200 * MS, health.explain().worstLagNanos());
        late(65_000, 1);
        assertEquals(40 * MS, health.explain().worstLagNanos());
        health.advance(START + 600_000 * MS);
        assertEquals(0, health.explain().worstLagNanos());
    }

    @Test
    void a_timer_that_is_late_is_a_pause_by_itself() {
        assertTrue(health.away(START, START + 250 * MS, out));
        assertEquals(List.of(new Event.LocalPause(250 * MS, 0)), out.events);
        assertTrue(health.away(START + 100 * MS, START + 260 * MS, out), "due during the same pause");
        assertEquals(1, counters.get(Counter.LOCAL_PAUSES));
    }

    @Test
    void a_node_that_is_always_slow_judges_after_ten_periods_awake() {
        // 300 ms away, 100 ms awake, and so on: ten periods awake take 40 s.
        int at;
        for (at = 300; at <= 39_000; at += 400) {
            late(at, 300);
            assertTrue(away(at), "at " + at);
        }
        for (; at <= 42_000; at += 400) {
            late(at, 300);
        }
        assertFalse(away(at));
        late(at + 5_000, 300);
        assertTrue(away(at + 5_000), "after a while without pauses it counts anew");
    }

    @Test
    void nothing_follows_from_a_measure_if_it_is_switched_off() {
        LocalHealth off =
                new LocalHealth(Config.lan().toBuilder().measuredHealth(false).build(), counters);
        off.report(new Load(9_000 * MS, 0, 9 << 20, false), START, out);
        assertFalse(off.away(START - 9_000 * MS, START, out));
        assertEquals(0, off.score());
        assertEquals(List.of(), out.events);
    }

    @Test
    void what_is_inferred_stays_within_its_bounds() {
        health.add(-1);
        assertEquals(0, health.score());
        health.add(20);
        assertEquals(7, health.score());
        health.add(-3);
        assertEquals(4, health.score());
    }
}
