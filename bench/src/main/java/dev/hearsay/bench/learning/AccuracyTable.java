package dev.hearsay.bench.learning;

import dev.hearsay.examples.learning.Baselines;
import dev.hearsay.examples.learning.Fault;
import dev.hearsay.examples.learning.Images;
import dev.hearsay.examples.learning.Plan;
import dev.hearsay.examples.learning.Plan.Schedule;
import dev.hearsay.examples.learning.Progress;
import dev.hearsay.examples.learning.Shares;
import dev.hearsay.examples.learning.SimulatedRun;
import dev.hearsay.examples.learning.Speeds;
import dev.hearsay.learning.SharedModel;
import dev.hearsay.learning.Trust;
import dev.hearsay.learning.WirePrecision;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/**
 * The test accuracy on Fashion-MNIST of members that gossip, beside a server and training alone on the same shares. It runs in virtual
 * time, so every machine gets the same figures. A row of 20 members takes about 40 s for each seed.
 */
public final class AccuracyTable {
    private static final Schedule LONG = Schedule.ofEpochs(30);
    private static final Schedule SHORT = new Schedule(100, 40, 0.1f);
    private static final Schedule BY_SIZE = new Schedule(50, 16, 0.1f);

    private static final Case EVEN = new Case(20, Shares.EVEN, Speeds.EQUAL, LONG);
    private static final Case SKEWED = new Case(20, Shares.TWO_CLASSES, Speeds.EQUAL, LONG);
    private static final Case SPEEDS = new Case(5, Shares.OWN_CLASSES, Speeds.WITHIN_A_FIFTH, SHORT);
    private static final Case HALF = new Case(5, Shares.OWN_CLASSES, Speeds.ONE_AT_HALF, SHORT);
    private static final Case LARGE = new Case(4, Shares.ONE_LARGE, Speeds.WITHIN_A_FIFTH, BY_SIZE);
    private static final Case LARGE_SLOW = new Case(4, Shares.ONE_LARGE, Speeds.FIRST_AT_A_TWELFTH, BY_SIZE);

    private static final List<Row> ROWS = List.of(
            SPEEDS.gossip("speeds", Fault.NONE),
            SPEEDS.gossip("speeds-unsmoothed", Fault.NONE, model -> model.withSmoothing(false)),
            HALF.gossip("half-speed", Fault.NONE),
            HALF.gossip("half-speed-unsmoothed", Fault.NONE, model -> model.withSmoothing(false)),
            SPEEDS.server("speeds-server"),
            SPEEDS.alone("speeds-alone"),
            LARGE.gossip("large", Fault.NONE),
            LARGE.gossip("large-trust-none", Fault.NONE, model -> model.withTrust(Trust.NONE)),
            LARGE_SLOW.gossip("large-slow", Fault.NONE),
            LARGE_SLOW.gossip("large-slow-paced", Fault.NONE, model -> model.withPace(Duration.ofMinutes(10))),
            LARGE.server("large-server"),
            LARGE.alone("large-alone"),
            new Row("embeddings", (images, seed) -> new Embeddings(seed).gossip()),
            new Row("embeddings-server", (images, seed) -> new Embeddings(seed).server()),
            new Row("steps-bf16", (images, seed) -> Wires.survivingSteps(WirePrecision.BF16, seed)),
            new Row("steps-exact", (images, seed) -> Wires.survivingSteps(WirePrecision.EXACT, seed)),
            new Row("thin-links", (images, seed) -> Wires.pullsOnThinLinks(seed)),
            EVEN.gossip("even", Fault.NONE),
            SKEWED.gossip("skewed", Fault.NONE),
            EVEN.gossip("away", Fault.AWAY),
            EVEN.gossip("liar", Fault.LIAR),
            EVEN.gossip("liar-samples", Fault.BOASTING_LIAR),
            EVEN.gossip("liar-samples-trust-none", Fault.BOASTING_LIAR, model -> model.withTrust(Trust.NONE)),
            EVEN.gossip("split", Fault.SPLIT),
            EVEN.server("even-server"),
            EVEN.alone("even-alone"),
            SKEWED.server("skewed-server"),
            SKEWED.alone("skewed-alone"));

    /** A figure from 0 to 1 for each seed. */
    private record Row(String name, ToDoubleBiFunction<Images, Long> figure) {}

    private record Case(int members, Shares shares, Speeds speeds, Schedule schedule) {
        Row gossip(String name, Fault fault) {
            return gossip(name, fault, model -> model);
        }

        /** Reports the worst member. */
        Row gossip(String name, Fault fault, UnaryOperator<SharedModel> settings) {
            return row(name, plan -> Collections.min(SimulatedRun.run(plan, fault, settings, Progress.NONE)));
        }

        Row server(String name) {
            return row(name, plan -> Baselines.server(plan, Progress.NONE));
        }

        Row alone(String name) {
            return row(name, plan -> Baselines.alone(plan, 0, Progress.NONE));
        }

        Row row(String name, ToDoubleFunction<Plan> accuracy) {
            return new Row(
                    name,
                    (images, seed) ->
                            accuracy.applyAsDouble(new Plan(images, members, shares, speeds, schedule, seed)));
        }
    }

    private AccuracyTable() {}

    /** Takes the number of seeds, 3 by default, and then the rows, all by default. */
    public static void main(String[] args) throws IOException {
        List<String> names = ROWS.stream().map(Row::name).toList();
        List<String> wanted = args.length > 1 ? List.of(args).subList(1, args.length) : names;
        if ((args.length > 0 && !args[0].matches("[1-9][0-9]?")) || !names.containsAll(wanted)) {
            System.err.println("usage: bench/run learning [SEEDS] [ROW...], with rows among " + names);
            System.exit(2);
        }
        if (!Images.areIn(Images.FASHION_MNIST)) {
            System.err.println("There is no " + Images.FASHION_MNIST + ": install Debian's dataset-fashion-mnist");
            System.exit(1);
        }
        Images images = Images.read(Images.FASHION_MNIST);
        int seeds = args.length > 0 ? Integer.parseInt(args[0]) : 3;
        System.out.printf("%-24s %6s %6s %7s   (in %%, %d seeds)%n", "", "mean", "lowest", "highest", seeds);
        ROWS.stream().filter(row -> wanted.contains(row.name)).forEach(row -> print(row, images, seeds));
    }

    private static void print(Row row, Images images, int seeds) {
        DoubleSummaryStatistics all = LongStream.rangeClosed(1, seeds)
                .mapToDouble(seed -> 100 * row.figure.applyAsDouble(images, seed))
                .summaryStatistics();
        System.out.printf(
                Locale.ROOT, "%-24s %6.2f %6.2f %7.2f%n", row.name, all.getAverage(), all.getMin(), all.getMax());
    }
}
