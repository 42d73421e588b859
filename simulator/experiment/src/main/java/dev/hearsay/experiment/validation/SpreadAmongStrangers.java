package dev.hearsay.experiment.validation;

import dev.hearsay.experiment.validation.Table.Figure;
import dev.hearsay.experiment.validation.Table.Row;
import dev.hearsay.gossipsub.sim.SpreadRun;
import dev.hearsay.gossipsub.sim.Strategy;
import java.util.List;

/** Bytes and delay of flooding, announcing and the mesh, and what IDONTWANT saves. */
final class SpreadAmongStrangers extends Section {
    private static final int BYTES = 20_000;

    /** The upper end of the 18 to 21 % that Vac reports. */
    private static final double PUBLISHED_SAVING = 21;

    SpreadAmongStrangers() {
        super("gossipsub-spread", "GossipSub: flooding, announcing, the mesh and IDONTWANT", """
                Production. Each peer dials 10 others, over links of 50 to 150 Mbit/s and 40 to 130 ms, as in Vac's study of IDONTWANT
                (2024). Ten messages are published four seconds apart, and an author sends its message to all its neighbors. *Copies*
                are all bytes sent, divided by the payload that was due.

                The first table has 500 peers and messages of 20 KB. Its three strategies are settings of the same router. The second has
                2,000 peers, a mesh of 8 and messages of 500 KB.
                """, """
                * Vac ran nim-libp2p over simulated TCP. Our links have no slow start and no loss. Our router also declines the author's
                  copy, and asks one announcer at a time.
                """);
    }

    @Override
    public List<Table> run(Trials trials) {
        int peers = trials.size(40, 500);
        List<Row> strategies = trials.each("strategies", Strategy.values().length, (number, seed) -> {
            Strategy strategy = Strategy.values()[number];
            SpreadRun run = SpreadRun.of(strategy, peers, BYTES, seed);
            return new Row(
                    List.of(strategy.label()),
                    List.of(Figure.of(run.copies()), Figure.of(run.deliveries().delayMillis(0.99)), Figure.of((double)
                            run.deliveries().lost())));
        });
        List<Row> saving = trials.each("idontwant", 1, seed -> saving(trials.size(40, 2000), seed));
        return List.of(
                new Table(
                        "Strategies",
                        "published",
                        List.of("strategy"),
                        List.of("copies", "p99 ms", "lost"),
                        strategies),
                new Table(
                        "IDONTWANT",
                        "published",
                        List.of("message"),
                        List.of("copies without", "copies with", "% saved"),
                        saving));
    }

    /** Both runs have the same seed, and so the same links. */
    private static Row saving(int peers, long seed) {
        double without = SpreadRun.ofLargeMessages(false, peers, seed).copies();
        double with = SpreadRun.ofLargeMessages(true, peers, seed).copies();
        return new Row(
                List.of("500 KB"),
                List.of(Figure.of(without), Figure.of(with), new Figure(100 * (1 - with / without), PUBLISHED_SAVING)));
    }
}
