package dev.hearsay.epidemic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.epidemic.Broadcast.Outcome;
import dev.hearsay.epidemic.Broadcast.Way;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Rounds to the last of a thousand members, means over 200 runs. A run deviates by about 1.3 rounds, the mean by 0.1; five of
 * these are allowed.
 */
class BroadcastTest {
    private static final int RUNS = 200;
    private static final double ROUNDS = 0.5;

    private static List<Outcome> runs(Way way, int fanout, double loss) {
        return LongStream.rangeClosed(1, RUNS)
                .parallel()
                .mapToObj(seed -> Broadcast.spread(way, 1_000, fanout, loss, seed))
                .toList();
    }

    private static double mean(List<Outcome> all, ToDoubleFunction<Outcome> figure) {
        return all.stream().mapToDouble(figure).average().orElseThrow();
    }

    /** Pittel 1987: log2 n + ln n + O(1); the constant is 1.1 as others have measured it, too. */
    @Test
    void push_needs_pittels_rounds_and_about_one_more() {
        double[] known = {18.0, 10.7, 8.2, 7.0};
        for (int fanout = 1; fanout <= 4; fanout++) {
            double rounds = mean(runs(Way.PUSH, fanout, 0), Outcome::rounds);
            assertEquals(known[fanout - 1], rounds, ROUNDS, "fan-out " + fanout);
            assertEquals(Theory.pushRounds(1_000, fanout, 0) + 1, rounds, ROUNDS, "fan-out " + fanout);
        }
    }

    @Test
    void loss_costs_push_what_a_smaller_fan_out_would() {
        assertEquals(8.7, mean(runs(Way.PUSH, 3, 0.10), Outcome::rounds), ROUNDS);
        assertEquals(10.0, mean(runs(Way.PUSH, 3, 0.25), Outcome::rounds), ROUNDS);
    }

    @Test
    void pull_needs_log_log_n_rounds_for_the_last_and_one_copy_for_each() {
        double[] known = {13.8, 8.8, 7.1, 6.1};
        for (int fanout = 1; fanout <= 4; fanout++) {
            List<Outcome> all = runs(Way.PULL, fanout, 0);
            assertEquals(known[fanout - 1], mean(all, Outcome::rounds), ROUNDS, "fan-out " + fanout);
        }
        assertEquals(0.999, mean(runs(Way.PULL, 1, 0), Outcome::copies), 1e-9);
        assertEquals(1.26, mean(runs(Way.PULL, 2, 0), Outcome::copies), 0.02);
    }

    /** Karp, Schindelhauer, Shenker, Vöcking 2000: log3 n + O(log log n). */
    @Test
    void push_pull_triples_in_each_round() {
        double[] known = {9.2, 6.2, 5.1, 4.9};
        for (int fanout = 1; fanout <= 4; fanout++) {
            double rounds = mean(runs(Way.PUSH_PULL, fanout, 0), Outcome::rounds);
            assertEquals(known[fanout - 1], rounds, ROUNDS, "fan-out " + fanout);
            assertEquals(Theory.pushPullRounds(1_000, fanout), rounds, 0.8, "whole rounds at fan-out " + fanout);
        }
    }

    /** Mercier, Hayez, Matos 2017: n + o(n) copies, in as many rounds as push with the same fan-out or less. */
    @Test
    void push_then_pull_sends_each_member_one_copy_and_is_no_slower_than_push() {
        List<Outcome> all = runs(Way.PUSH_THEN_PULL, 4, 0);
        assertTrue(mean(all, Outcome::copies) < 1.06, all::toString);
        assertTrue(mean(all, Outcome::rounds) <= mean(runs(Way.PUSH, 4, 0), Outcome::rounds), all::toString);
        assertEquals(1 / 0.9, mean(runs(Way.PUSH_THEN_PULL, 4, 0.10), Outcome::copies), 0.03);
    }

    @Test
    void push_then_pull_stops_to_push_at_a_tenth() {
        assertEquals(2, Broadcast.youngRounds(1_000, 4));
        assertEquals(7, Broadcast.youngRounds(1_000_000, 4));
        assertEquals(0, Broadcast.youngRounds(20, 4));
    }

    /** When the recurrence expects less than half a member to be missing, all have it, give or take a round. */
    @Test
    void push_ends_where_the_curve_does() {
        double[] curve = Theory.pushCurve(1_000, 1, 0, 40);
        int end = 0;
        while (curve[end] < 999.5) {
            end++;
        }
        assertEquals(end, mean(runs(Way.PUSH, 1, 0), Outcome::rounds), 1);
    }

    @Test
    void a_seed_gives_the_same_outcome() {
        for (Way way : Way.values()) {
            assertEquals(Broadcast.spread(way, 300, 2, 0.3, 9), Broadcast.spread(way, 300, 2, 0.3, 9));
        }
    }

    @Test
    void what_cannot_be_is_refused_by_name() {
        assertTrue(assertThrows(IllegalArgumentException.class, () -> Broadcast.spread(Way.PUSH, 3, 3, 0, 1))
                .getMessage()
                .contains("fanout 3"));
        assertThrows(IllegalArgumentException.class, () -> Broadcast.spread(Way.PUSH, 3, 1, 1, 1));
    }
}
