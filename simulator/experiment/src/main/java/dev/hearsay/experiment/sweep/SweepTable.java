package dev.hearsay.experiment.sweep;

import dev.hearsay.experiment.run.Metric;
import dev.hearsay.experiment.run.Omissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A sweep's results for a terminal: a line for each point, with the means of some metrics and their confidence
 * intervals.
 */
public final class SweepTable {
    /** Most points that a table shows; {@code summary.csv} has all. */
    public static final int MAX_POINTS = 200;

    private static final int MAX_FAILURES = 5;

    /** What is shown if nothing is chosen: the first of these that some run measured. */
    private static final List<String> USUAL = List.of(
            "detection-first.mean",
            "detection-all.p99",
            "undetected",
            "false-failures",
            "agreement",
            "event-all.p99",
            "events-delivered",
            "state-all.p99",
            "state-delivered",
            "bytes",
            "queue-peak");

    private static final int MAX_COLUMNS = 6;

    private SweepTable() {}

    /**
     * Reads {@code --metrics a,b}.
     *
     * @throws SweepException if there is no such metric; names it and those there are
     */
    public static List<String> metrics(String text) throws SweepException {
        List<String> names = new ArrayList<>();
        for (String part : text.split(",", -1)) {
            String name = part.strip();
            if (Metric.find(name) == null) {
                throw new SweepException("--metrics: there is no metric '" + name + "'; there are "
                        + String.join(", ", Metric.ALL.keySet()));
            }
            if (!names.contains(name)) {
                names.add(name);
            }
        }
        return names;
    }

    /** Returns the metrics to show by default: all that the scenario expects, and then some usual ones. */
    public static List<String> usual(Results results) {
        List<String> measured = results.metrics();
        List<String> expected =
                ScenarioRunner.of(results.plan()).expectedMetrics(results.plan().points());
        return Stream.concat(expected.stream(), USUAL.stream().filter(measured::contains))
                .distinct()
                .limit(Math.max(MAX_COLUMNS, expected.size()))
                .toList();
    }

    /** Returns the table with line ends, and the failures below it. */
    public static String show(Results results, List<String> metrics) {
        List<List<String>> rows = new ArrayList<>();
        List<String> head = new ArrayList<>();
        results.plan().axes().forEach(axis -> head.add(axis.path()));
        head.add("runs");
        head.add("failed");
        head.addAll(metrics);
        rows.add(head);
        Map<Point, List<Row>> byPoint = results.byPoint();
        byPoint.entrySet().stream().limit(MAX_POINTS).forEach(point -> {
            List<String> cells = new ArrayList<>(point.getKey().parameters().values());
            cells.addAll(figures(metrics, point.getValue()));
            rows.add(cells);
        });
        StringBuilder text = new StringBuilder(align(rows, results.plan().axes().size()));
        if (byPoint.size() > MAX_POINTS) {
            text.append("and ").append(byPoint.size() - MAX_POINTS).append(" more points\n");
        }
        text.append(failures(results));
        return text.toString();
    }

    /** Returns the cells of a point: its runs, those that failed, and each metric. */
    static List<String> figures(List<String> metrics, List<Row> runs) {
        List<String> cells = new ArrayList<>();
        cells.add(Integer.toString(runs.size()));
        cells.add(Integer.toString(Row.failed(runs).size()));
        metrics.forEach(metric -> cells.add(cell(metric, runs)));
        return cells;
    }

    /** Formats a metric's mean, half the width of its interval, and how many runs measured it if not all did. */
    private static String cell(String metric, List<Row> runs) {
        Optional<Summary> summary = Summary.of(metric, runs);
        if (summary.isEmpty()) {
            return "-";
        }
        Summary s = summary.get();
        Metric.Unit unit = Metric.named(metric).unit();
        double half = s.high() - s.mean();
        String some = s.n() < runs.size() ? " (" + s.n() + " runs)" : "";
        return (isLowerBound(metric, runs) ? "≥ " : "")
                + unit.show(s.mean())
                + (half > 0 ? " ±" + unit.show(half) : "")
                + some;
    }

    /** Returns whether unfinished measurements are behind a metric's mean. */
    static boolean isLowerBound(String metric, List<Row> runs) {
        return runs.stream().anyMatch(run -> Metric.named(metric).isLowerBound(run.metrics()));
    }

    /** Returns sentences about what all runs together have excused or skipped. */
    static List<String> omissions(Results results) {
        return Omissions.of(results.rows().stream().map(Row::metrics).toList());
    }

    /** Returns the first failed runs, each with its reason, in lines. */
    static String failures(Results results) {
        List<Point> points = results.plan().points();
        StringBuilder text = new StringBuilder();
        List<Row> failed = Row.failed(results.rows());
        for (Row row : failed.subList(0, Math.min(MAX_FAILURES, failed.size()))) {
            String why = row.failure().isEmpty() ? "not met: " + String.join("; ", row.unmet()) : row.failure();
            text.append("failed: ")
                    .append(new Run(points.get(row.point()), row.seed()).show())
                    .append(": ")
                    .append(why)
                    .append('\n');
        }
        if (failed.size() > MAX_FAILURES) {
            text.append("and ").append(failed.size() - MAX_FAILURES).append(" more failed; results.csv has all\n");
        }
        return text.toString();
    }

    /** Columns two spaces apart: texts to the left, figures to the right. */
    private static String align(List<List<String>> rows, int texts) {
        int columns = rows.get(0).size();
        int[] widths = new int[columns];
        for (List<String> row : rows) {
            for (int i = 0; i < columns; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        StringBuilder text = new StringBuilder();
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < columns; i++) {
                String blanks = " ".repeat(widths[i] - row.get(i).length());
                line.append(i == 0 ? "" : "  ");
                line.append(i < texts ? row.get(i) + blanks : blanks + row.get(i));
            }
            text.append(line.toString().stripTrailing()).append('\n');
        }
        return text.toString();
    }
}
