package dev.hearsay.experiment.sweep;

import dev.hearsay.experiment.report.Html;
import dev.hearsay.experiment.report.Page;
import dev.hearsay.experiment.run.Metric;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A sweep's results as one page: a table, and each metric over each parameter. */
final class SweepPage {
    /** Most lines of one plot; of more points only these are drawn, and the page says so. */
    static final int MAX_LINES = 6;

    /** Most points that the table shows. */
    static final int MAX_POINTS = 1_000;

    private final Results results;
    private final List<String> metrics;
    private final Html html = new Html();
    private final List<Map<String, Object>> plots = new ArrayList<>();
    private final Map<Map<String, String>, List<Row>> rows = new LinkedHashMap<>();

    private SweepPage(Results results, List<String> metrics) {
        this.results = results;
        this.metrics = metrics;
        results.byPoint().forEach((point, runs) -> rows.put(point.parameters(), runs));
    }

    /** Writes the page, with those metrics. */
    static void write(Results results, List<String> metrics, Appendable out) throws IOException {
        SweepPage page = new SweepPage(results, metrics);
        page.failures();
        page.plots();
        page.table();
        page.scenario();
        Plan plan = results.plan();
        Page.write(
                out,
                plan.scenario() + ", a sweep – Hearsay",
                page.header(),
                page.html.toString(),
                Map.of("plots", page.plots),
                "data.js",
                "sweep.js");
    }

    private String header() {
        int failed = results.failed();
        int missing = results.missing().size();
        String badge = failed == 0 ? "All as expected" : failed + " failed";
        Html top = Page.header("Hearsay sweep", results.plan().scenario(), badge, failed == 0);
        SweepTable.omissions(results)
                .forEach(
                        sentence -> top.element("p", sentence, "class", "about").line());
        top.open("dl", "class", "facts");
        top.fact("Points", String.valueOf(rows.size()), "");
        top.fact("Seeds", results.plan().seeds().show(), "");
        top.fact("Runs", results.rows().size() + (missing == 0 ? "" : " (" + missing + " missing)"), "");
        return top.close("dl").close("div").close("header").toString();
    }

    private void failures() {
        if (results.failed() > 0) {
            html.open("section").element("h2", "Failed runs");
            html.element("pre", SweepTable.failures(results), "class", "command")
                    .close("section")
                    .line();
        }
    }

    private void plots() {
        if (results.plan().axes().isEmpty() || metrics.isEmpty()) {
            return;
        }
        html.open("section").element("h2", "Over the parameters");
        html.element(
                "p",
                "Means over the seeds, with their 95 % intervals. ✕ marks a setting at which a run failed. ▲ marks a lower bound: some measurements were unfinished.",
                "class",
                "lead");
        html.open("div", "class", "plots");
        for (String metric : metrics) {
            for (Axis axis : results.plan().axes()) {
                plot(metric, axis);
            }
        }
        html.close("div").close("section").line();
    }

    private void plot(String metric, Axis axis) {
        String title = metric + " over " + axis.path();
        String id = "plot-" + plots.size();
        List<Map<String, String>> others = others(axis);
        List<Map<String, Object>> lines = new ArrayList<>();
        others.stream().limit(MAX_LINES).forEach(other -> lines.add(line(metric, axis, other)));
        html.open("figure", "class", "plot", "id", id).open("figcaption").element("h3", title);
        String meaning = Metric.named(metric).meaning();
        String shown = others.size() > MAX_LINES ? " The first " + MAX_LINES + " of " + others.size() + " lines." : "";
        html.element("p", (meaning.isEmpty() ? "" : meaning + ".") + shown).close("figcaption");
        html.open("div", "class", "canvas").close("div").close("figure").line();
        Map<String, Object> plot = new LinkedHashMap<>();
        plot.put("id", id);
        plot.put("title", title);
        plot.put("unit", Metric.named(metric).unit().name());
        plot.put("values", axis.values());
        plot.put("lines", lines);
        plots.add(plot);
    }

    /** Returns all combinations of the other axes. */
    private List<Map<String, String>> others(Axis axis) {
        return rows.keySet().stream()
                .map(parameters -> {
                    Map<String, String> rest = new LinkedHashMap<>(parameters);
                    rest.remove(axis.path());
                    return rest;
                })
                .distinct()
                .toList();
    }

    private Map<String, Object> line(String metric, Axis axis, Map<String, String> other) {
        List<@Nullable Double> mean = new ArrayList<>();
        List<@Nullable Double> low = new ArrayList<>();
        List<@Nullable Double> high = new ArrayList<>();
        List<Integer> failed = new ArrayList<>();
        List<Boolean> unfinished = new ArrayList<>();
        for (String value : axis.values()) {
            Map<String, String> parameters = new LinkedHashMap<>(other);
            parameters.put(axis.path(), value);
            List<Row> runs = rows.getOrDefault(parameters, List.of());
            failed.add(Row.failed(runs).size());
            unfinished.add(SweepTable.isLowerBound(metric, runs));
            Optional<Summary> summary = Summary.of(metric, runs);
            mean.add(summary.isPresent() ? summary.get().mean() : null);
            low.add(summary.isPresent() ? summary.get().low() : null);
            high.add(summary.isPresent() ? summary.get().high() : null);
        }
        return Map.of(
                "name",
                Point.show(other, " "),
                "mean",
                mean,
                "low",
                low,
                "high",
                high,
                "failed",
                failed,
                "unfinished",
                unfinished);
    }

    private void table() {
        html.open("section")
                .element("h2", "All points")
                .open("div", "class", "card scroll")
                .open("table")
                .open("thead")
                .open("tr");
        results.plan().axes().forEach(axis -> html.element("th", axis.path(), "class", "name"));
        html.element("th", "runs", "class", "number").element("th", "failed", "class", "number");
        metrics.forEach(metric -> html.element("th", metric, "class", "number"));
        html.close("tr").close("thead").open("tbody").line();
        rows.entrySet().stream().limit(MAX_POINTS).forEach(point -> {
            html.open("tr", "class", Row.failed(point.getValue()).isEmpty() ? "" : "bad");
            point.getKey().values().forEach(value -> html.element("td", value));
            SweepTable.figures(metrics, point.getValue()).forEach(cell -> html.element("td", cell, "class", "number"));
            html.close("tr").line();
        });
        html.close("tbody").close("table").close("div");
        if (rows.size() > MAX_POINTS) {
            html.element("p", "And " + (rows.size() - MAX_POINTS) + " more points: summary.csv has all.");
        }
        html.close("section").line();
    }

    private void scenario() {
        html.open("section").element("h2", "Scenario");
        html.element("pre", results.plan().text(), "class", "command")
                .close("section")
                .line();
    }
}
