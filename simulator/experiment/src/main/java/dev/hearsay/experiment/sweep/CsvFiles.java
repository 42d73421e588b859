package dev.hearsay.experiment.sweep;

import dev.hearsay.experiment.report.Csv;
import dev.hearsay.experiment.report.StableJson;
import dev.hearsay.experiment.run.Metric;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The results of a sweep for a spreadsheet, quoted as in RFC 4180: {@code results.csv} and {@code summary.csv}. */
final class CsvFiles {
    private CsvFiles() {}

    /**
     * Writes a line for each run: parameters, seed, whether it passed, and every metric. What was not measured is
     * empty.
     */
    static void runs(Results results, Path target) throws IOException {
        List<String> metrics = results.metrics();
        List<String> head = new ArrayList<>();
        results.plan().axes().forEach(axis -> head.add(axis.path()));
        head.addAll(List.of("seed", "passed", "failure", "unmet", "trace-hash", "members", "seconds"));
        head.addAll(metrics);
        List<Point> points = results.plan().points();
        try (BufferedWriter out = Files.newBufferedWriter(target)) {
            Csv.row(out, head.toArray());
            for (Row row : results.rows()) {
                List<Object> cells =
                        new ArrayList<>(points.get(row.point()).parameters().values());
                cells.add(row.seed());
                cells.add(row.passed());
                cells.add(row.failure());
                cells.add(String.join("; ", row.unmet()));
                cells.add(row.traceHash());
                cells.add(row.members());
                cells.add(StableJson.number(row.seconds()));
                for (String metric : metrics) {
                    Double value = row.metrics().get(metric);
                    cells.add(value == null ? "" : StableJson.number(value));
                }
                Csv.row(out, cells.toArray());
            }
        }
    }

    /** Writes a line for each point and metric. */
    static void summary(Results results, Path target) throws IOException {
        List<String> metrics = results.metrics();
        List<String> head = new ArrayList<>();
        results.plan().axes().forEach(axis -> head.add(axis.path()));
        head.addAll(List.of("runs", "failed", "metric", "unit", "n", "mean", "median", "p5", "p95", "low", "high"));
        try (BufferedWriter out = Files.newBufferedWriter(target)) {
            Csv.row(out, head.toArray());
            for (Map.Entry<Point, List<Row>> point : results.byPoint().entrySet()) {
                List<Row> rows = point.getValue();
                long failed = Row.failed(rows).size();
                for (String metric : metrics) {
                    Optional<Summary> measured = Summary.of(metric, rows);
                    if (measured.isEmpty()) {
                        continue;
                    }
                    Summary summary = measured.get();
                    List<Object> cells =
                            new ArrayList<>(point.getKey().parameters().values());
                    cells.addAll(List.of(rows.size(), failed, metric));
                    cells.add(Metric.named(metric).unit().name().toLowerCase(Locale.ROOT));
                    cells.add(summary.n());
                    cells.add(StableJson.number(summary.mean()));
                    cells.add(StableJson.number(summary.median()));
                    cells.add(StableJson.number(summary.p5()));
                    cells.add(StableJson.number(summary.p95()));
                    cells.add(StableJson.number(summary.low()));
                    cells.add(StableJson.number(summary.high()));
                    Csv.row(out, cells.toArray());
                }
            }
        }
    }
}
