package dev.hearsay.experiment.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** What runs have excused or skipped. It stands beside every verdict, so that a pass does not promise more than was checked. */
public final class Omissions {
    static final String FAILURES = "excused-failures";
    static final String CHECKS = "excused-checks";
    static final String FINAL_ROUND = "skipped-final-round";

    private Omissions() {}

    /** Returns a sentence for each kind of omission in the runs with these metrics. */
    public static List<String> of(List<? extends Map<String, Double>> runs) {
        List<String> parts = new ArrayList<>();
        long failures = sum(runs, FAILURES);
        if (failures > 0) {
            parts.add("Excused: " + count(failures, "failure report")
                    + " about running members that a fault had touched.");
        }
        long checks = sum(runs, CHECKS);
        if (checks > 0) {
            parts.add("Excused: " + count(checks, "check") + " of guarantees that a fault had suspended.");
        }
        long skipped = sum(runs, FINAL_ROUND);
        if (skipped > 0) {
            parts.add("Skipped: the workloads' final round" + (runs.size() > 1 ? " in " + count(skipped, "run") : "")
                    + ", which needs a longer duration.");
        }
        return parts;
    }

    private static long sum(List<? extends Map<String, Double>> runs, String metric) {
        return runs.stream()
                .mapToLong(run -> Math.round(run.getOrDefault(metric, 0.0)))
                .sum();
    }

    private static String count(long number, String thing) {
        return Metric.Unit.COUNT.show((double) number) + " " + thing + (number == 1 ? "" : "s");
    }
}
