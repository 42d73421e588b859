package dev.hearsay.experiment.validation;

import dev.hearsay.gossipsub.sim.Attack;
import dev.hearsay.gossipsub.sim.Defense;
import dev.hearsay.gossipsub.sim.Strategy;
import dev.hearsay.gossipsub.trial.OpenAttackRun;
import java.util.List;
import java.util.stream.Collectors;

/** The short form of the validation: sample figures, grouped by whether they agree with their paper. It uses only cases that a quick run also has. */
final class Summary {
    /** How far a measured value may be from the published one, as a share of that. */
    private static final double TOLERANCE = 0.1;

    private static final String OPENING = """
            # Validation

            The simulator repeats experiments from the gossip literature. These tables show sample cases of each.
            `hearsay sim validate --section NAME` prints every case, the method and the deviations. All sections together take minutes.

            The sections `demers` and `rounds` run the papers' own models. The others run production code.
            Where a paper gives a formula, *published* is its value. Rumors spread among n=1,000 members unless stated, with fan-out f.

            ## Agrees with the paper

            The measured value is within 10 % of the published one.
            """;

    private static final String COMPARISON = """

            | paper | figure | published | measured | `--section` |
            | --- | --- | --: | --: | --- |
            """;

    private static final String REASONS = """

            * Demers: `t_avg` for push is up to three cycles too low. We know no definition that fits all three tables.
            * Pittel: the formula omits constants. Production needs fewer rounds because members do not gossip in step.
            * Lifeguard: we run a subset of the paper's anomalies, in which long blocks weigh more. The full output shows larger
              differences for single components.
            * Phi accrual: the paper assumes a known mean and deviation. A short window estimates them poorly.
            * Vyzovitis: the published losses are second-hand, from a network ten times as large. Only the fact that
              GossipSub 1.0 loses messages agrees with the paper. The amounts do not.
            * Vac: the study ran nim-libp2p over simulated TCP. Our links have no slow start and no loss, and our router also
              declines the author's copy.
            """;

    private static final String UNPUBLISHED = """

            ## No published figure

            We know no figure to compare these with, so they describe Hearsay and validate nothing.

            With ten honest neighbors for each peer, only GossipSub 1.0 loses messages, and scoring takes the meshes back from the Sybils.
            *With scoring* sets `expectPerSecond`, which is off by default. *Defaults, through a seed* assumes neither
            that setting nor honest neighbors: four in five peers that the seed offers are Sybils.

            | figure | measured | `--section` |
            | --- | --: | --- |
            """;

    private static final List<Line> LINES = List.of(
            new Line("demers", "Demers 1987, Table 1", "residue, k=2", cell(0, "residue", "2")),
            new Line("demers", "Demers 1987, Table 1", "traffic, k=2", cell(0, "traffic", "2")),
            new Line("demers", "Demers 1987, Table 1", "t_avg, k=2", cell(0, "t_avg", "2")),
            new Line("demers", "Demers 1987, Table 1", "t_last, k=2", cell(0, "t_last", "2")),
            new Line("demers", "Demers 1987, Table 2", "residue, k=2", cell(1, "residue", "2")),
            new Line("demers", "Demers 1987, Table 2", "traffic, k=2", cell(1, "traffic", "2")),
            new Line("demers", "Demers 1987, Table 2", "t_avg, k=2", cell(1, "t_avg", "2")),
            new Line("demers", "Demers 1987, Table 2", "t_last, k=2", cell(1, "t_last", "2")),
            new Line("demers", "Demers 1987, Table 3", "residue, k=2", cell(2, "residue", "2")),
            new Line("demers", "Demers 1987, Table 3", "traffic, k=2", cell(2, "traffic", "2")),
            new Line("demers", "Demers 1987, Table 3", "t_avg, k=2", cell(2, "t_avg", "2")),
            new Line("demers", "Demers 1987, Table 3", "t_last, k=2", cell(2, "t_last", "2")),
            new Line("rounds", "Pittel 1987", "push rounds, f=1", cell(0, "rounds", "1", "0 %", "1,000")),
            new Line("rounds", "Karp 2000", "push-pull rounds, f=1", cell(2, "rounds", "1", "0 %", "1,000")),
            new Line("rounds", "Mercier 2017", "copies per member, f=1", cell(3, "copies", "1", "0 %", "1,000")),
            new Line("events", "Pittel 1987", "event rounds, f=3, n=100", cell(0, "rounds", "100", "0 %")),
            new Line("rumors", "Pittel 1987", "rumor rounds, f=2", cell(0, "rounds", "2", "0 %", "1,000")),
            new Line("swim-detection", "SWIM 2002, §3.1", "periods to first ping, n=16", cell(0, "period", "16")),
            new Line("swim-detection", "SWIM 2002, §4.3", "most periods between pings, n=16", cell(1, "periods", "16")),
            new Line("swim-load", "SWIM 2002, §5", "packets per period, n=64", cell(0, "sent", "64")),
            new Line(
                    "swim-false-suspicions",
                    "SWIM 2002, §3.1",
                    "failed probes, k=3, 10% loss",
                    cell(0, "in a period", "3", "10 %")),
            new Line("lifeguard", "Lifeguard 2018", "false positives, % of SWIM", cell(0, "FP %", "Lifeguard", "5")),
            new Line("lifeguard", "Lifeguard 2018", "packets, % of SWIM", cell(0, "packets %", "Lifeguard", "5")),
            new Line("lifeguard", "Lifeguard 2018", "bytes, % of SWIM", cell(0, "bytes %", "Lifeguard", "5")),
            new Line("lifeguard", "Lifeguard 2018", "latency, % of SWIM", cell(0, "latency %", "Lifeguard", "5")),
            new Line("phi", "Hayashibara 2004", "mistakes, phi=3, window 100", cell(0, "mistakes", "100", "3")),
            new Line("phi", "Hayashibara 2004", "mistakes, phi=3, window 1000", cell(0, "mistakes", "1000", "3")),
            attack(Attack.ECLIPSE, Defense.PLAIN, "% lost"),
            attack(Attack.ECLIPSE, Defense.UNSCORED, "% lost"),
            attack(Attack.ECLIPSE, Defense.SCORED, "% lost"),
            attack(Attack.ECLIPSE, Defense.UNSCORED, "p99 ms"),
            attack(Attack.ECLIPSE, Defense.SCORED, "p99 ms"),
            attack(Attack.ECLIPSE, Defense.UNSCORED, "Sybils, % of mesh"),
            attack(Attack.ECLIPSE, Defense.SCORED, "Sybils, % of mesh"),
            attack(Attack.COLD_BOOT, Defense.PLAIN, "% lost"),
            attack(Attack.COLD_BOOT, Defense.UNSCORED, "% lost"),
            attack(Attack.COLD_BOOT, Defense.SCORED, "% lost"),
            attack(Attack.COLD_BOOT, Defense.UNSCORED, "p99 ms"),
            attack(Attack.COLD_BOOT, Defense.SCORED, "p99 ms"),
            attack(Attack.COVERT_FLASH, Defense.PLAIN, "% lost"),
            attack(Attack.COVERT_FLASH, Defense.PLAIN, "p99 ms"),
            attack(Attack.COVERT_FLASH, Defense.UNSCORED, "% lost"),
            attack(Attack.COVERT_FLASH, Defense.SCORED, "% lost"),
            attack(Attack.COVERT_FLASH, Defense.UNSCORED, "p99 ms"),
            attack(Attack.COVERT_FLASH, Defense.SCORED, "p99 ms"),
            openAttack(Attack.ECLIPSE, "% lost"),
            openAttack(Attack.ECLIPSE, "p99 ms"),
            openAttack(Attack.COLD_BOOT, "% lost"),
            openAttack(Attack.COLD_BOOT, "p99 ms"),
            openAttack(Attack.COLD_BOOT, "Sybils, % of mesh"),
            openAttack(Attack.COVERT_FLASH, "% lost"),
            openAttack(Attack.COVERT_FLASH, "p99 ms"),
            spread(Strategy.FLOOD, "copies"),
            spread(Strategy.ANNOUNCE, "copies"),
            spread(Strategy.MESH, "copies"),
            spread(Strategy.FLOOD, "p99 ms"),
            spread(Strategy.ANNOUNCE, "p99 ms"),
            spread(Strategy.MESH, "p99 ms"),
            new Line("gossipsub-spread", "Vac 2024", "IDONTWANT, % saved at 500 KB", cell(1, "% saved", "500 KB")));

    /** Picks one figure from the tables of a section. */
    private interface Cell {
        Table.Figure in(List<Table> tables);
    }

    private record Line(String section, String paper, String label, Cell cell) {
        Row row(List<Table> tables) {
            Table.Figure figure = cell.in(tables);
            Outcome outcome = Outcome.of(figure);
            String start = outcome == Outcome.UNPUBLISHED
                    ? label
                    : String.join(" | ", paper, label, Table.number(figure.reference()));
            return new Row(
                    outcome, "| " + start + " | " + Table.number(figure.measured()) + " | `" + section + "` |\n");
        }
    }

    enum Outcome {
        AGREES,
        DIFFERS,
        UNPUBLISHED;

        static Outcome of(Table.Figure figure) {
            if (Double.isNaN(figure.reference())) {
                return UNPUBLISHED;
            }
            return Math.abs(figure.measured() - figure.reference()) <= TOLERANCE * figure.reference()
                    ? AGREES
                    : DIFFERS;
        }
    }

    record Row(Outcome outcome, String markdown) {}

    private Summary() {}

    /** Returns whether the section has a published figure. One that compares production with a model has none. */
    static boolean covers(Section section) {
        return LINES.stream().anyMatch(line -> line.section.equals(section.name()));
    }

    /** Returns the rows for the results of a section. */
    static List<Row> rows(Section section, List<Table> tables) {
        return LINES.stream()
                .filter(line -> line.section.equals(section.name()))
                .map(line -> line.row(tables))
                .toList();
    }

    /** Returns the page in Markdown. */
    static String page(List<Row> rows) {
        return OPENING + COMPARISON + markdown(rows, Outcome.AGREES)
                + "\n## Differs from the paper\n" + COMPARISON + markdown(rows, Outcome.DIFFERS) + REASONS
                + UNPUBLISHED + markdown(rows, Outcome.UNPUBLISHED);
    }

    private static String markdown(List<Row> rows, Outcome outcome) {
        return rows.stream()
                .filter(row -> row.outcome == outcome)
                .map(Row::markdown)
                .collect(Collectors.joining());
    }

    private static Line attack(Attack attack, Defense defense, String figure) {
        return attack("Vyzovitis 2020", attack, defense.label(), figure);
    }

    private static Line attack(String paper, Attack attack, String defense, String figure) {
        String name = attack.scenario().replace("gossipsub-", "").replace('-', ' ');
        return new Line(
                "gossipsub-attacks",
                paper,
                name + ", " + defense + ": " + figure,
                cell(0, figure, attack.scenario(), defense));
    }

    private static Line openAttack(Attack attack, String figure) {
        return attack("", attack, OpenAttackRun.LABEL, figure);
    }

    private static Line spread(Strategy strategy, String figure) {
        return new Line("gossipsub-spread", "", strategy.label() + ": " + figure, cell(0, figure, strategy.label()));
    }

    private static Cell cell(int table, String figure, String... cases) {
        return tables -> tables.get(table).figure(figure, cases);
    }
}
