package dev.hearsay.bench.learning;

import dev.hearsay.examples.learning.Baselines;
import dev.hearsay.examples.learning.Fault;
import dev.hearsay.examples.learning.Images;
import dev.hearsay.examples.learning.Plan;
import dev.hearsay.examples.learning.Progress;
import dev.hearsay.examples.learning.SimulatedRun;
import java.io.IOException;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;

/**
 * The test accuracy on Fashion-MNIST of 20 members that gossip, beside a server and training alone on the same shares. It runs in virtual
 * time, so every machine gets the same figures. A row takes about 40 s for each seed.
 */
public final class AccuracyTable {
    private static final int MEMBERS = 20;
    private static final int EPOCHS = 30;

    private record Row(String name, boolean skewed, ToDoubleFunction<Plan> accuracy) {}

    private static final List<Row> ROWS = List.of(
            gossip("even", false, Fault.NONE),
            new Row("even-server", false, Baselines::server),
            new Row("even-alone", false, plan -> Baselines.alone(plan, 0, Progress.NONE)),
            gossip("skewed", true, Fault.NONE),
            new Row("skewed-server", true, Baselines::server),
            new Row("skewed-alone", true, plan -> Baselines.alone(plan, 0, Progress.NONE)),
            gossip("away", false, Fault.AWAY),
            gossip("liar", false, Fault.LIAR),
            gossip("split", false, Fault.SPLIT));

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
        System.out.printf(
                "%-14s %6s %6s %7s   (test accuracy in %%, %d seeds)%n", "", "mean", "lowest", "highest", seeds);
        ROWS.stream().filter(row -> wanted.contains(row.name)).forEach(row -> print(row, images, seeds));
    }

    private static Row gossip(String name, boolean skewed, Fault fault) {
        return new Row(
                name,
                skewed,
                plan -> SimulatedRun.run(plan, fault, Progress.NONE).stream()
                        .mapToDouble(Double::doubleValue)
                        .average()
                        .orElseThrow());
    }

    private static void print(Row row, Images images, int seeds) {
        DoubleSummaryStatistics all = LongStream.rangeClosed(1, seeds)
                .mapToDouble(
                        seed -> 100 * row.accuracy.applyAsDouble(new Plan(images, MEMBERS, EPOCHS, row.skewed, seed)))
                .summaryStatistics();
        System.out.printf(
                Locale.ROOT, "%-14s %6.2f %6.2f %7.2f%n", row.name, all.getAverage(), all.getMin(), all.getMax());
    }
}
