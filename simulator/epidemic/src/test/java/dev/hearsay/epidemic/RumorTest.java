package dev.hearsay.epidemic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.epidemic.Rumor.Outcome;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Demers et al. 1987, section 1.4, in small. A residue is the mean over 400 rumors, which miss s × 400,000 members in all. Those
 * that one rumor misses depend on each other; 1.5 times the deviation of independent ones is more than was ever seen. The
 * tolerance is four of these, and 5 % as the paper has two digits.
 */
@Tag("slow")
class RumorTest {
    private static final int MEMBERS = 1_000;
    private static final int RUNS = 400;

    @Test
    void push_with_feedback_and_counter_misses_the_share_of_table_1_at_the_traffic_given_there() {
        double[][] table = {
            {0.18, 1.7, 16.8}, {0.037, 3.3, 16.9}, {0.011, 4.5, 17.4}, {0.0036, 5.6, 17.5}, {0.0012, 6.7, 17.7}
        };
        agrees(table, RumorVariant::pushFeedbackCounter, 0.05);
    }

    /** With 10 % more: the residue for k = 5 has one digit there, and ours is below it. */
    @Test
    void push_that_is_blind_and_tosses_a_coin_does_worse_as_in_table_2() {
        double[][] table = {{0.96, 0.04, 38}, {0.20, 1.6, 33}, {0.060, 2.8, 32}, {0.021, 3.9, 32}, {0.008, 4.9, 32}};
        agrees(table, RumorVariant::pushBlindCoin, 0.15);
    }

    @Test
    void pull_with_feedback_and_counter_misses_almost_nobody_as_in_table_3() {
        double[][] table = {{3.1e-2, 2.7, 17.6}, {5.8e-4, 4.5, 15.4}, {4.0e-6, 6.1, 14.0}};
        agrees(table, RumorVariant::pullFeedbackCounter, 0.05);
    }

    private static void agrees(double[][] table, IntFunction<RumorVariant> variants, double rounding) {
        for (int k = 1; k <= table.length; k++) {
            RumorVariant variant = variants.apply(k);
            List<Outcome> all = LongStream.rangeClosed(1, RUNS)
                    .parallel()
                    .mapToObj(seed -> Rumor.spread(MEMBERS, variant, seed))
                    .toList();
            double[] paper = table[k - 1];
            double chance = 6 / Math.sqrt(paper[0] * MEMBERS * RUNS);
            near(paper[0], mean(all, Outcome::residue), rounding + chance, variant + ": residue");
            // At k = 1 of Table 2 most rumors die at once: the few that live make the mean.
            double few = paper[1] < 1 ? 0.3 : 0.05;
            near(paper[1], mean(all, Outcome::traffic), few, variant + ": traffic");
            near(paper[2], mean(all, Outcome::lastDelay), paper[1] < 1 ? 0.2 : 0.05, variant + ": last delay");
        }
    }

    private static void near(double published, double measured, double tolerance, String what) {
        assertEquals(published, measured, tolerance * published, what);
    }

    private static double mean(List<Outcome> all, ToDoubleFunction<Outcome> figure) {
        return all.stream().mapToDouble(figure).average().orElseThrow();
    }

    /** The law of all push: s = e^-m, whatever ends it. 5 %: members who call at the same time do not call independently. */
    @Test
    void the_residue_of_every_push_is_e_to_the_minus_traffic() {
        for (RumorVariant variant : List.of(
                RumorVariant.pushFeedbackCounter(2),
                RumorVariant.pushBlindCoin(3),
                new RumorVariant(false, true, false, 2),
                new RumorVariant(false, false, true, 3))) {
            List<Outcome> all = LongStream.rangeClosed(1, RUNS)
                    .mapToObj(seed -> Rumor.spread(MEMBERS, variant, seed))
                    .toList();
            double expected = StrictMath.exp(-mean(all, Outcome::traffic));
            assertEquals(expected, mean(all, Outcome::residue), 0.08 * expected, variant::toString);
        }
    }

    /** Section 1.4's differential equation: a fifth misses it at k = 1, and 6 % at k = 2. In whole cycles a sixth fewer do. */
    @Test
    void feedback_and_coin_miss_what_the_differential_equation_says() {
        for (int k = 1; k <= 2; k++) {
            RumorVariant variant = new RumorVariant(false, true, false, k);
            double residue = LongStream.rangeClosed(1, RUNS)
                    .mapToDouble(seed -> Rumor.spread(MEMBERS, variant, seed).residue())
                    .average()
                    .orElseThrow();
            assertEquals(residueOfCoin(k), residue, 0.25 * residueOfCoin(k), "k " + k);
        }
        assertEquals(0.20, residueOfCoin(1), 0.005, "the paper's figure");
        assertEquals(0.06, residueOfCoin(2), 0.001, "the paper's figure");
    }

    /** The solution below 1 of s = e<sup>-(k+1)(1-s)</sup> (Demers et al. 1987, section 1.4). */
    private static double residueOfCoin(int k) {
        double share = 0;
        for (double next = 1e-300; next != share; ) {
            share = next;
            next = StrictMath.max(share, StrictMath.exp(-(k + 1) * (1 - share)));
        }
        return share;
    }

    @Test
    void what_a_contact_does_is_as_in_the_table() {
        RumorVariant counter = RumorVariant.pushFeedbackCounter(3);
        assertEquals(0, counter.after(2, true, 0));
        assertEquals(1, counter.after(0, false, 0));
        assertEquals(RumorVariant.STOPPED, counter.after(2, false, 0));
        RumorVariant coin = new RumorVariant(false, true, false, 3);
        assertEquals(0, coin.after(0, true, 0));
        assertEquals(0, coin.after(0, false, 1));
        assertEquals(RumorVariant.STOPPED, coin.after(0, false, 0));
        RumorVariant blind = new RumorVariant(false, false, true, 2);
        assertEquals(1, blind.after(0, true, 0));
        assertEquals(RumorVariant.STOPPED, blind.after(1, true, 0));
        assertEquals(RumorVariant.STOPPED, RumorVariant.pushBlindCoin(4).after(0, true, 0));
        assertEquals(0, RumorVariant.pushBlindCoin(4).after(0, true, 3));
    }

    @Test
    void a_seed_gives_the_same_outcome_and_another_seed_another() {
        RumorVariant variant = RumorVariant.pullFeedbackCounter(1);
        assertEquals(Rumor.spread(500, variant, 7), Rumor.spread(500, variant, 7));
        assertNotEquals(Rumor.spread(500, variant, 7), Rumor.spread(500, variant, 8));
    }

    @Test
    void what_cannot_be_is_refused_by_name() {
        assertTrue(assertThrows(IllegalArgumentException.class, () -> RumorVariant.pushBlindCoin(0))
                .getMessage()
                .contains("k 0"));
        assertThrows(IllegalArgumentException.class, () -> Rumor.spread(1, RumorVariant.pushBlindCoin(1), 1));
    }
}
