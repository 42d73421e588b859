package dev.hearsay.experiment.validation;

import static dev.hearsay.experiment.validation.Trials.mean;

import dev.hearsay.epidemic.Broadcast;
import dev.hearsay.epidemic.Broadcast.Outcome;
import dev.hearsay.epidemic.Broadcast.Way;
import dev.hearsay.epidemic.Theory;
import dev.hearsay.experiment.validation.Table.Figure;
import dev.hearsay.experiment.validation.Table.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Rounds until the last of many members has the news, in each of the four ways, and copies sent. */
final class RoundsToTheLast extends Section {
    private static final int MAX_FANOUT = 4;
    private static final double[] LOSSES = {0, 0.10, 0.25};

    /** How many members, and how many runs of each. */
    private static final int[][] SIZES = {{1_000, 400}, {10_000, 100}, {100_000, 12}, {1_000_000, 4}};

    /** Means that we had from another program, in another language, without loss: for each fan-out, at each size. */
    private static final Map<Way, double[][]> AGAIN = Map.of(
            Way.PUSH,
            new double[][] {
                {18.0, 23.7, 29.1, 34.6}, {10.7, 13.9, 17.3, 20.1}, {8.2, 10.5, 13.1, 15.5}, {7.0, 9.0, 10.9, 13.1}
            },
            Way.PULL,
            new double[][] {
                {13.8, 17.6, 21.6, 24.9}, {8.8, 11.2, 13.5, 15.9}, {7.1, 8.9, 10.7, 12.4}, {6.1, 7.7, 9.2, 11.0}
            },
            Way.PUSH_PULL,
            new double[][] {{9.2, 11.6, 13.9, 16.3}, {6.2, 8.0, 9.6, 11.0}, {5.1, 6.7, 8.0, 9.0}, {4.9, 6.0, 7.0, 8.0}
            });

    RoundsToTheLast() {
        super(
                "rounds",
                "Rounds to the last member, and copies: Pittel 1987, Karp et al. 2000, Mercier et al. 2017",
                """
                Model. News at one of n members that all reach each other; in each synchronous round everybody calls f others. Means over
                400, 100, 12 and 4 runs at 10^3, 10^4, 10^5 and 10^6 members. *Copies* are those of the news sent for each member, lost
                ones included; *requests* those of members that have not got it. A loss of 10 % means that each message, call, answer or
                copy, is lost with that probability. *Again* is what another program of ours, in another language, had for the same without
                loss. The formulas, which hold but for a constant number of rounds (Karp's: O(log log n)):

                | | rounds | by |
                |---|---|---|
                | push | log<sub>f+1</sub> n + (ln n) / f; with a loss of p, f (1 - p) for f | Frieze and Grimmett 1985, Pittel 1987 for f = 1 |
                | pull | log<sub>f+1</sub> n + log<sub>f+1</sub> ln n | folklore; the second term as the uninformed share is raised to the power f + 1 in a round |
                | push-pull | log<sub>2f+1</sub> n + log<sub>f+1</sub> ln n | Karp, Schindelhauer, Shenker, Vöcking 2000: log<sub>3</sub> n + O(log log n) for f = 1 |
                | copies | at least 1 / (1 - p) for each member; push-then-pull 1 + o(1) without loss | Mercier, Hayez, Matos 2017 |
                """,
                """
                * Push is 0.8 to 1.7 rounds above the formula at every size, fan-out and loss: that is the formula's constant. So is pull, up to
                  1.7 rounds. Push-pull is within about half a round of its formula; that the O(log log n) of Karp et al. has about the constant of
                  pull's end is what we measure, not what they have proved.
                * With whole rounds, the mean at large n jumps: at f = 4 nearly every run takes the same number.
                * Without a formula for pull and push-pull under loss, their cells are empty. Losing requests, too, costs them more
                  than push: at 25 % pull with f = 1 takes twice as long, push 1.3 times.
                * Push-then-pull fetches one copy for each member, however many offer it, and pays with a request and an offer more: four
                  messages in a row, of which each may be lost. Under loss it is therefore slower than push, and its copies are
                  exactly the optimum, 1 / (1 - p). It was given the number of members; our production code estimates it.
                """);
    }

    @Override
    public List<Table> run(Trials trials) {
        List<Table> tables = new ArrayList<>();
        for (Way way : Way.values()) {
            tables.add(table(trials, way));
        }
        return tables;
    }

    private static Table table(Trials trials, Way way) {
        List<Row> rows = new ArrayList<>();
        for (int fanout = 1; fanout <= MAX_FANOUT; fanout++) {
            for (double loss : LOSSES) {
                for (int size = 0; size < trials.size(1, SIZES.length); size++) {
                    rows.add(row(trials, way, fanout, loss, size));
                }
            }
        }
        String caption = way.name().toLowerCase(Locale.ROOT).replace('_', '-');
        return new Table(
                caption, "theory", List.of("f", "loss", "n"), List.of("rounds", "again", "copies", "requests"), rows);
    }

    private static Row row(Trials trials, Way way, int fanout, double loss, int size) {
        int n = SIZES[size][0];
        int fullRuns = SIZES[size][1];
        String what = way + " " + fanout + " " + loss + " " + n;
        List<Outcome> all = trials.each(
                what, trials.size(fullRuns / 10, fullRuns), seed -> Broadcast.spread(way, n, fanout, loss, seed));
        double copies = way == Way.PUSH_THEN_PULL ? 1 / (1 - loss) : Double.NaN;
        return new Row(
                List.of("" + fanout, Table.percent(loss), Table.number(n)),
                List.of(
                        new Figure(mean(all, Outcome::rounds), theory(way, n, fanout, loss)),
                        Figure.of(again(way, fanout, loss, size)),
                        new Figure(mean(all, Outcome::copies), copies),
                        Figure.of(way == Way.PUSH ? Double.NaN : mean(all, Outcome::requests))));
    }

    private static double again(Way way, int fanout, double loss, int size) {
        double[][] known = AGAIN.get(way);
        return known == null || loss > 0 ? Double.NaN : known[fanout - 1][size];
    }

    private static double theory(Way way, int n, int fanout, double loss) {
        return switch (way) {
            case PUSH -> Theory.pushRounds(n, fanout, loss);
            case PULL -> loss > 0 ? Double.NaN : Theory.pullRounds(n, fanout);
            case PUSH_PULL -> loss > 0 ? Double.NaN : Theory.pushPullRounds(n, fanout);
            case PUSH_THEN_PULL -> Double.NaN;
        };
    }
}
