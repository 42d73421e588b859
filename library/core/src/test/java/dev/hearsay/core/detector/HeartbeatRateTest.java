package dev.hearsay.core.detector;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.HeartbeatConfig;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What chance explains of a silence. */
class HeartbeatRateTest {
    private static final long SECOND = 1_000_000_000;

    private static HeartbeatRate after(int intervals, int others, int packets, int counters) {
        HeartbeatRate rate = new HeartbeatRate(HeartbeatConfig.DEFAULTS);
        for (int i = 0; i < intervals; i++) {
            for (int p = 0; p < packets; p++) {
                rate.packet(counters);
            }
            rate.next(others, true);
        }
        return rate;
    }

    @Test
    void where_packets_have_room_for_all_the_rate_is_about_that_of_packets() {
        assertEquals(3, HeartbeatRate.rate(100_000, 3, 100_000), 0.01);
        assertEquals(3.05, HeartbeatRate.rate(99, 3, 100), 0.01);
        assertEquals(-4 * Math.log(1 / 4.0), HeartbeatRate.rate(4, 3, 100), 1e-9);
    }

    @Test
    void above_it_falls_in_proportion_to_the_cluster() {
        assertEquals(0.303, HeartbeatRate.rate(999, 3, 100), 0.001);
        assertEquals(0.0303, HeartbeatRate.rate(9999, 3, 100), 0.0001);
    }

    @Test
    void among_so_few_that_all_send_to_all_chance_plays_no_part() {
        assertEquals(Double.POSITIVE_INFINITY, HeartbeatRate.rate(3, 3, 100));
        assertEquals(Double.POSITIVE_INFINITY, HeartbeatRate.rate(0, 0, 0));
        PhiAccrual arrivals = new PhiAccrual(100, SECOND);
        HeartbeatRate rate = after(1, 3, 3, 2);
        assertEquals(arrivals.phi(5 * SECOND, 3 * SECOND, SECOND / 10), rate.phi(arrivals, 5 * SECOND));
        assertEquals(0, rate.phi(arrivals, 0), 1e-9);
    }

    @Test
    void half_of_the_packets_lost_make_twice_the_silence_as_likely() {
        PhiAccrual arrivals = new PhiAccrual(100, SECOND / 100);
        long silence = 60 * SECOND + (long) arrivals.mean();
        double all = after(64, 500, 4, 50).phi(arrivals, silence);
        double half = after(64, 500, 2, 50).phi(arrivals, silence);
        assertEquals(2, all / half, 0.02);
        assertTrue(after(64, 500, 4, 50).limit(arrivals) * 1.9
                < after(64, 500, 2, 50).limit(arrivals));
    }

    @Test
    void the_limit_is_the_silence_at_which_phi_is_the_threshold() {
        PhiAccrual arrivals = new PhiAccrual(100, SECOND);
        HeartbeatRate rate = after(64, 500, 3, 100);
        assertEquals(8, rate.phi(arrivals, rate.limit(arrivals)), 1e-6);
        assertEquals(
                1 + 8 * Math.log(10) / HeartbeatRate.rate(500, 3, 100), (double) rate.limit(arrivals) / SECOND, 1e-6);
    }

    @Test
    void what_comes_while_this_node_was_away_is_not_measured_but_counts_as_heard() {
        HeartbeatRate rate = after(64, 500, 3, 100);
        PhiAccrual arrivals = new PhiAccrual(100, SECOND);
        long before = rate.limit(arrivals);
        rate.packet(100);
        assertTrue(rate.next(500, false));
        assertEquals(before, rate.limit(arrivals));
    }

    @Test
    void a_silence_of_all_counts_when_it_has_ended_and_not_while_it_is_judged() {
        HeartbeatRate rate = after(3, 500, 3, 100);
        PhiAccrual arrivals = new PhiAccrual(100, SECOND);
        long before = rate.limit(arrivals);
        for (int i = 0; i < 10; i++) {
            assertTrue(!rate.next(500, true));
        }
        assertEquals(before, rate.limit(arrivals));
        rate.packet(100);
        assertTrue(rate.next(500, true));
        assertTrue(rate.limit(arrivals) > before);
    }

    @Test
    void a_silence_that_led_to_a_suspicion_is_no_rhythm() {
        HeartbeatRate rate = after(64, 500, 1, 100);
        PhiAccrual arrivals = new PhiAccrual(100, SECOND);
        long before = rate.limit(arrivals);
        for (int i = 0; i < 10; i++) {
            rate.next(500, true);
        }
        rate.outage();
        rate.packet(100);
        rate.next(500, true);
        assertEquals(before, rate.limit(arrivals));
    }

    @Test
    void a_fixed_timeout_is_the_limit_whatever_is_usual() {
        HeartbeatRate fixed = new HeartbeatRate(HeartbeatConfig.DEFAULTS.withTimeout(Duration.ofSeconds(10)));
        fixed.packet(100);
        fixed.next(500, true);
        assertEquals(10 * SECOND, fixed.limit(new PhiAccrual(100, 60 * SECOND)));
    }
}
