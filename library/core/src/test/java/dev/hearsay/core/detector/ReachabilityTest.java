package dev.hearsay.core.detector;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Reach;
import org.junit.jupiter.api.Test;

class ReachabilityTest {
    private static final long PERIOD = 1_000_000_000;

    private final Counters counters = new Counters();
    private final Reachability reachability = new Reachability(counters);
    private long now = -5;

    /** So many protocol periods, in each of which that is counted. Returns after how many the verdict was another; 0 if never. */
    private int periods(int count, Counter... counted) {
        int changed = 0;
        for (int period = 1; period <= count; period++) {
            for (Counter each : counted) {
                counters.count(each);
            }
            changed = reachability.advance(true, now += PERIOD) && changed == 0 ? period : changed;
        }
        return changed;
    }

    @Test
    void who_gets_answers_over_streams_alone_is_not_reached() {
        assertEquals(Reachability.DEAFNESS, periods(60, Counter.PROBES_ANSWERED));
        assertEquals(Reach.UNREACHED, reachability.verdict());
    }

    @Test
    void others_that_come_over_streams_mean_that_packets_are_dropped() {
        periods(60, Counter.PROBES_ANSWERED, Counter.STREAM_PINGS_RECEIVED);
        assertEquals(Reach.NO_PACKETS, reachability.verdict());
    }

    @Test
    void a_firewall_that_lets_answers_in_takes_longer_and_needs_an_accuser() {
        assertEquals(0, periods(60, Counter.PROBES_ANSWERED, Counter.ACKS_RECEIVED));
        counters.add(Counter.REFUTATIONS, Reachability.CONFIRMATIONS);
        assertEquals(1, periods(1, Counter.PROBES_ANSWERED, Counter.ACKS_RECEIVED));
        assertEquals(Reach.UNREACHED, reachability.verdict());
    }

    @Test
    void one_ping_or_heartbeat_ends_it_and_it_begins_anew() {
        for (Counter sign : new Counter[] {Counter.PINGS_RECEIVED, Counter.HEARTBEATS}) {
            periods(60, Counter.PROBES_ANSWERED);
            assertEquals(1, periods(1, Counter.PROBES_ANSWERED, sign));
            assertEquals(Reach.REACHED, reachability.verdict());
            assertEquals(0, periods(Reachability.DEAFNESS - 1, Counter.PROBES_ANSWERED));
        }
    }

    @Test
    void without_answers_nobody_can_be_expected_to_ping() {
        assertEquals(0, periods(1000, Counter.PROBES_FAILED, Counter.REFUTATIONS));
    }

    /** So many minutes with a ping in each period and an accusation in each minute. */
    private void accused(int minutes, Counter... besides) {
        for (int minute = 0; minute < minutes; minute++) {
            counters.count(Counter.REFUTATIONS);
            for (Counter each : besides) {
                counters.count(each);
            }
            periods(60, Counter.PROBES_ANSWERED, Counter.PINGS_RECEIVED);
        }
    }

    @Test
    void who_is_pinged_and_yet_accused_for_ten_minutes_is_suspected_until_it_has_been_quiet_for_ten() {
        accused(10);
        assertEquals(Reach.REACHED, reachability.verdict());
        accused(1);
        assertEquals(Reach.SUSPECTED, reachability.verdict());
        assertEquals(
                541, periods(700, Counter.PROBES_ANSWERED, Counter.PINGS_RECEIVED), "the last minute was quiet, too");
        assertEquals(Reach.REACHED, reachability.verdict());
    }

    @Test
    void an_accusation_now_and_then_is_nothing_lasting() {
        for (int time = 0; time < 20; time++) {
            accused(1);
            assertEquals(0, periods(560, Counter.PROBES_ANSWERED, Counter.PINGS_RECEIVED));
        }
    }

    @Test
    void what_follows_pauses_of_its_own_is_held_against_nobody_else() {
        accused(60, Counter.LOCAL_PAUSES);
        assertEquals(Reach.REACHED, reachability.verdict());
    }

    @Test
    void who_is_reached_by_nobody_and_by_somebody_in_turn_is_reached_by_some() {
        for (int time = 0; time < 2; time++) {
            periods(60, Counter.PROBES_ANSWERED);
            assertEquals(1, periods(1, Counter.PROBES_ANSWERED, Counter.PINGS_RECEIVED));
        }
        periods(60, Counter.PROBES_ANSWERED);
        assertEquals(Reach.SUSPECTED, reachability.verdict());
        assertEquals(0, periods(1, Counter.PROBES_ANSWERED, Counter.PINGS_RECEIVED));
    }

    @Test
    void who_is_reached_again_is_not_suspected_for_what_was_said_before() {
        accused(9);
        periods(660, Counter.PROBES_ANSWERED, Counter.REFUTATIONS);
        assertEquals(Reach.UNREACHED, reachability.verdict());
        assertEquals(1, periods(1, Counter.PROBES_ANSWERED, Counter.PINGS_RECEIVED));
        assertEquals(Reach.REACHED, reachability.verdict());
    }

    @Test
    void who_is_left_alone_is_not_reached_by_nobody() {
        periods(60, Counter.PROBES_ANSWERED);
        assertTrue(reachability.advance(false, now));
        assertEquals(Reach.REACHED, reachability.verdict());
        assertFalse(reachability.advance(true, now));
    }
}
