package dev.hearsay.bench.fleet;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** Prints what the mean and the busiest member pay, by capability and size, at rest and in a deploy. */
public final class FleetBench {
    private static final List<Integer> SIZES = List.of(10, 33, 100, 300, 1000);
    private static final int AFFORDABLE_DEPLOY = 100;
    private static final List<String> PHASES = List.of("rest", "deploy");
    private static final String ROW = "%-11s %-7s %7s %16s %14s %12s %8s%n";

    private FleetBench() {}

    /** Takes capabilities, sizes, phases, {@code seed=N} and a file that ends in {@code .svg}, in any order. */
    public static void main(String[] args) throws IOException {
        List<String> rest = new ArrayList<>(List.of(args));
        List<String> labels = Stream.of(Use.values()).map(Use::label).toList();
        List<String> uses = take(rest, String.join("|", labels));
        List<String> phases = take(rest, String.join("|", PHASES));
        List<Integer> sizes =
                take(rest, "[3-9]|[1-9]\\d{1,3}").stream().map(Integer::valueOf).toList();
        List<String> seeds = take(rest, "seed=\\d{1,9}");
        List<String> pictures = take(rest, ".+\\.svg");
        if (!rest.isEmpty()) {
            System.err.println("cannot read " + rest + ": give any of " + labels + ", " + PHASES
                    + ", sizes from 3 to 9999, seed=N and FILE.svg");
            System.exit(2);
        }
        FleetChart chart = new FleetChart();
        System.out.printf(ROW, "capability", "phase", "members", "kB/s (busiest)", "packets/s", "links", "heap, kB");
        for (String phase : phases.isEmpty() ? PHASES : phases) {
            for (String label : uses.isEmpty() ? labels : uses) {
                Use use = Use.valueOf(label.toUpperCase(Locale.ROOT));
                boolean deploys = phase.equals("deploy");
                if (deploys && use.includes(Use.LEASE)) {
                    System.out.printf("%-11s deploy  not run: voters must keep their names%n", label);
                    continue;
                }
                int most = deploys ? AFFORDABLE_DEPLOY : use.affordable;
                for (int size : sizes.isEmpty()
                        ? SIZES.stream().filter(each -> each <= most).toList()
                        : sizes) {
                    for (String seed : seeds.isEmpty() ? List.of("seed=1") : seeds) {
                        run(use, size, Long.parseLong(seed.substring("seed=".length())), deploys, chart);
                    }
                }
            }
        }
        for (String file : pictures) {
            Files.writeString(Path.of(file), chart.svg());
        }
    }

    private static List<String> take(List<String> arguments, String pattern) {
        List<String> taken =
                arguments.stream().filter(each -> each.matches(pattern)).toList();
        arguments.removeAll(taken);
        return taken;
    }

    private static void run(Use use, int size, long seed, boolean deploys, FleetChart chart) {
        Fleet[] held = {new Fleet(use, size, seed, deploys)};
        Fleet.Cost cost = deploys ? held[0].deploy() : held[0].rest();
        // What the fleet's end frees does not include the classes that it has loaded.
        long with = heap();
        Arrays.fill(held, null);
        long heap = (with - heap()) / (deploys ? 2 * size : size);
        System.out.printf(
                ROW,
                use.label(),
                deploys ? "deploy" : "rest",
                size,
                text("%.2f (%.1f)", cost.bytes(), 1000),
                text("%.1f (%.0f)", cost.packets(), 1),
                text("%.0f (%.0f)", cost.links(), 1),
                heap / 1000);
        if (!deploys) {
            chart.add(use.label(), size, cost.bytes().mean() / 1000);
        }
    }

    private static String text(String format, Fleet.Figure figure, int unit) {
        return String.format(Locale.ROOT, format, figure.mean() / unit, figure.most() / unit);
    }

    private static long heap() {
        System.gc();
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .map(MemoryPoolMXBean::getCollectionUsage)
                .filter(Objects::nonNull)
                .mapToLong(MemoryUsage::getUsed)
                .sum();
    }
}
