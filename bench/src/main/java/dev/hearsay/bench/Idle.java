package dev.hearsay.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * What a member costs while nothing happens: one agent, then pools in one JVM over loopback sockets, LAN preset. Each size runs
 * in five processes side by side ({@code -Druns}). The tables have processor time and wake-ups by thread, and bytes by kind.
 * {@code -Dwindows} measures several times in a row, to show how the cost falls with age. Linux only. The machine must be idle.
 */
public final class Idle {
    private static final int RUNS = Integer.getInteger("runs", 5);

    private static final int WINDOWS = Integer.getInteger("windows", 1);

    /** A young node exchanges more often. */
    private static final int SETTLE_SECONDS = 60;

    private static final int AGENT_SETTLE_SECONDS = 20;
    private static final int COMPILE_SECONDS = 10;

    /** Rows that would print as zeros are left out. */
    private static final double LEAST_SHOWN = 0.0005;

    private Idle() {}

    /** Arguments: seconds to measure each size (30, one push/pull interval), then sizes (1, 20, 100). */
    public static void main(String[] args) throws InterruptedException, IOException {
        int seconds = args.length > 0 ? Integer.parseInt(args[0]) : 30;
        List<Integer> sizes = Arrays.stream(args).skip(1).map(Integer::valueOf).toList();
        for (int members : sizes.isEmpty() ? List.of(1, 20, 100) : sizes) {
            System.out.printf(
                    "%n%s: per member, median (least to most) of %d runs of %d s%n",
                    members == 1 ? "one agent" : members + " members in one process", RUNS, seconds);
            measure(members, seconds);
        }
    }

    private static void measure(int members, int seconds) throws InterruptedException, IOException {
        List<IdleRun> runs = new ArrayList<>();
        try {
            for (int i = 0; i < RUNS; i++) {
                runs.add(new IdleRun(members));
                runs.get(i).awaitStart();
            }
            int age = members == 1 ? AGENT_SETTLE_SECONDS : SETTLE_SECONDS;
            TimeUnit.SECONDS.sleep(age - COMPILE_SECONDS);
            for (IdleRun run : runs) {
                run.beginBytes();
            }
            TimeUnit.SECONDS.sleep(COMPILE_SECONDS);
            for (int window = 0; window < WINDOWS; window++) {
                for (IdleRun run : runs) {
                    run.begin();
                }
                TimeUnit.SECONDS.sleep(seconds);
                printTable(age + " to " + (age + seconds) + " s after the last start", runs, IdleRun::end);
                age += seconds;
            }
            printTable("the whole time", runs, IdleRun::totals);
        } finally {
            runs.forEach(IdleRun::close);
        }
    }

    private interface Measure {
        Map<String, Double> of(IdleRun run) throws IOException;
    }

    private static void printTable(String title, List<IdleRun> runs, Measure measure) throws IOException {
        Map<String, double[]> figures = new TreeMap<>();
        for (int i = 0; i < RUNS; i++) {
            for (Map.Entry<String, Double> figure : measure.of(runs.get(i)).entrySet()) {
                figures.computeIfAbsent(figure.getKey(), name -> new double[RUNS])[i] = figure.getValue();
            }
        }
        System.out.println("-- " + title);
        figures.forEach(Idle::print);
    }

    private static void print(String name, double[] runs) {
        Arrays.sort(runs);
        if (runs[RUNS - 1] >= LEAST_SHOWN) {
            double median = (runs[(RUNS - 1) / 2] + runs[RUNS / 2]) / 2;
            System.out.printf(Locale.ROOT, "%-38s %9.3f  (%.3f to %.3f)%n", name, median, runs[0], runs[RUNS - 1]);
        }
    }
}
