package dev.hearsay.experiment.validation;

import static dev.hearsay.experiment.validation.Trials.mean;

import dev.hearsay.epidemic.Rumor;
import dev.hearsay.epidemic.Rumor.Outcome;
import dev.hearsay.epidemic.RumorVariant;
import dev.hearsay.experiment.validation.Table.Figure;
import dev.hearsay.experiment.validation.Table.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/** Tables 1 to 3 of Demers et al. 1987. */
final class DemersTables extends Section {
    static final int MEMBERS = 1_000;

    /** Residue, traffic, average and last delay, for k = 1, 2, ... */
    private static final double[][] TABLE_1 = {
        {0.18, 1.7, 11.0, 16.8},
        {0.037, 3.3, 12.1, 16.9},
        {0.011, 4.5, 12.5, 17.4},
        {0.0036, 5.6, 12.7, 17.5},
        {0.0012, 6.7, 12.8, 17.7}
    };

    private static final double[][] TABLE_2 = {
        {0.96, 0.04, 19, 38}, {0.20, 1.6, 17, 33}, {0.060, 2.8, 15, 32}, {0.021, 3.9, 14.1, 32}, {0.008, 4.9, 13.8, 32}
    };
    private static final double[][] TABLE_3 = {
        {3.1e-2, 2.7, 9.97, 17.6}, {5.8e-4, 4.5, 10.07, 15.4}, {4.0e-6, 6.1, 10.08, 14.0}
    };

    /** Of Table 3 at k = 3 one member in 250,000 is missed: more runs, to see some. */
    private static final int MORE_RUNS_FOR_RARE = 4;

    DemersTables() {
        super("demers", "Rumor mongering: Demers et al. 1987, Tables 1, 2 and 3", """
                Model. One rumor among 1,000 sites that all reach each other, in synchronous cycles, until nobody is interested in it
                any more. *Residue* is the share of sites that never hear it, *traffic* the copies sent for each site, *t_avg* and *t_last*
                the cycles until a site, and the last one, has heard it. Means over 5,000 runs a row (Table 3, k = 3: 20,000).
                """, """
                * Residue, traffic and *t_last* come out, but only if the cycle is taken literally: everybody acts on the state at its
                  beginning, so that of two who inform the same site in one cycle both found it useful; a useful contact sets the counter
                  back to 0; and with pull, all who ask a site in one cycle are one contact, useful if it was to one of them.
                * *t_avg* of both push tables is 1 to 3 cycles below the paper's, while that of Table 3 agrees within 2 %. We know no
                  definition under which all three tables come out; ours is the mean over the sites that heard the rumor, counted
                  from its injection, the first site included.
                * Table 2, k = 5: the paper has one digit, and ours is below what rounds to it; the traffic is the same. Table 3, k = 3: one
                  site in 250,000; ours are some 60 in 20 million.
                * k = 1 of Table 2 is a rumor that each site passes on once: most die after a few sites, and the mean over runs says little.
                """);
    }

    @Override
    public List<Table> run(Trials trials) {
        return List.of(
                table(trials, "Table 1: push, feedback and counter", TABLE_1, RumorVariant::pushFeedbackCounter),
                table(trials, "Table 2: push, blind and coin", TABLE_2, RumorVariant::pushBlindCoin),
                table(trials, "Table 3: pull, feedback and counter", TABLE_3, RumorVariant::pullFeedbackCounter));
    }

    private static Table table(
            Trials trials, String caption, double[][] published, IntFunction<RumorVariant> variants) {
        List<Row> rows = new ArrayList<>();
        for (int k = 1; k <= published.length; k++) {
            double[] paper = published[k - 1];
            RumorVariant variant = variants.apply(k);
            int runs = trials.size(200, 5_000) * (paper[0] < 1e-5 ? MORE_RUNS_FOR_RARE : 1);
            List<Outcome> all = trials.each(caption + k, runs, seed -> Rumor.spread(MEMBERS, variant, seed));
            rows.add(new Row(
                    List.of("" + k),
                    List.of(
                            new Figure(mean(all, Outcome::residue), paper[0]),
                            new Figure(mean(all, Outcome::traffic), paper[1]),
                            new Figure(mean(all, Outcome::averageDelay), paper[2]),
                            new Figure(mean(all, Outcome::lastDelay), paper[3]))));
        }
        return new Table(caption, "published", List.of("k"), List.of("residue", "traffic", "t_avg", "t_last"), rows);
    }
}
