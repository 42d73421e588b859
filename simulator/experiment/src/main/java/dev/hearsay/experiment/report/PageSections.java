package dev.hearsay.experiment.report;

import dev.hearsay.experiment.run.Incident;
import dev.hearsay.experiment.run.Metric;
import dev.hearsay.experiment.run.Metric.Unit;
import dev.hearsay.experiment.run.RunResult;
import dev.hearsay.experiment.run.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The sections of the page below its header: the results, and the places for plots. */
final class PageSections {
    /** Most entries of a story or of a list of faults that the page shows; all are in the JSON. */
    private static final int MAX_LINES = 2_000;

    /** A table with this many rows scrolls in a box of its own. */
    private static final int LONG = 14;

    private final RunResult result;
    private final Html html = new Html();
    private final ScenarioLines lines;
    private final List<Plot> infections;
    private final List<Plot> series;
    private final List<Plot> news;
    private final List<Plot> detection;
    private final List<Plot> state;

    PageSections(RunResult result) {
        this.result = result;
        lines = new ScenarioLines(result);
        infections = Plots.infections(result);
        news = Plots.distributions(result, "event", "How soon members hear of an event");
        detection = Plots.distributions(result, "detection", "How soon a crash is detected");
        state = Plots.distributions(result, "state", "How soon a write is visible");
        series = Plots.series(result);
    }

    /** Returns the plots to draw. */
    List<Plot> plots() {
        List<Plot> all = new ArrayList<>(infections);
        List.of(news, detection, state, series).forEach(all::addAll);
        return all;
    }

    /** Returns the HTML below the header. */
    String sections() {
        violation();
        verdicts();
        keyFigures();
        faults();
        section("News", "How news spread", "User events: what was measured, and what is expected of push in rounds.");
        List<Plot> both = new ArrayList<>(infections);
        both.addAll(news);
        plots(both, noEvents());
        html.close("section").line();
        section(
                "Failures",
                "How failures were detected",
                "From the end of a process until the first member reports it as failed, and until all others do.");
        plots(detection, noDetections());
        html.close("section").line();
        section("State", "Shared state", "From a write until others can read it.");
        plots(state, noState());
        html.close("section").line();
        section(
                "Course",
                "Over time",
                "Sampled once a virtual second. Flags mark what the scenario did, with the numbers of the list of faults. "
                        + "Hover over a plot to see its values. Click the legend to hide or show a line.");
        plots(series, "The run ended before its first second was over.");
        html.close("section").line();
        story();
        allFigures();
        scenario();
        return html.toString();
    }

    private void section(String link, String title, String lead) {
        html.open("section", "id", PageHeader.id(link), "aria-labelledby", PageHeader.id(link) + "-title");
        html.element("h2", title, "id", PageHeader.id(link) + "-title");
        if (!lead.isEmpty()) {
            html.element("p", lead, "class", "lead");
        }
        html.line();
    }

    private void empty(String why) {
        html.element("p", why, "class", "empty");
    }

    private void violation() {
        result.violation()
                .ifPresent(text -> html.open("div", "class", "alert", "role", "alert")
                        .element("h2", "An invariant broke, and the run ended there")
                        .element("pre", text)
                        .close("div")
                        .line());
    }

    private void verdicts() {
        long failed = result.verdicts().stream().filter(v -> !v.met()).count();
        int all = result.verdicts().size();
        String lead = all == 0
                ? ""
                : failed == 0 ? "All " + all + " came true." : failed + " of " + all + " did not come true.";
        section("Expected", "What was expected", lead);
        if (all == 0) {
            empty("The scenario expects nothing in particular: add 'expect' to have runs judged.");
        } else {
            html.open("div", "class", "card scroll").open("table");
            head("Verdict", "", "Expected", "", "Measured", "number");
            html.open("tbody");
            for (Verdict verdict : result.verdicts()) {
                html.open("tr");
                html.element(
                        "td",
                        verdict.met() ? "✓ met" : "✕ not met",
                        "class",
                        "verdict " + (verdict.met() ? "good" : "bad"));
                html.open("td");
                int line = lines.of(verdict);
                String link = line == 0 ? "#scenario" : "#line-" + line;
                html.element("a", verdict.expectation(), "class", "name", "href", link);
                html.close("td")
                        .element("td", verdict.seen(), "class", "number")
                        .close("tr")
                        .line();
            }
            html.close("tbody").close("table").close("div");
        }
        html.close("section").line();
    }

    /** Writes a table's head from titles, each followed by its class. */
    private void head(String... columns) {
        html.open("thead").open("tr");
        for (int i = 0; i < columns.length; i += 2) {
            html.element("th", columns[i], "scope", "col", "class", columns[i + 1]);
        }
        html.close("tr").close("thead").line();
    }

    private void keyFigures() {
        section("Metrics", "Key metrics", "");
        List<Figures.Single> key = Figures.key(result);
        if (key.isEmpty()) {
            empty("Nothing could be measured in this run.");
        } else {
            html.open("dl", "class", "figures");
            for (Figures.Single figure : key) {
                html.open("div").element("dt", figure.metric().name());
                String[] parts = figure.shown().split("(?<!≥) ", 2);
                html.open("dd", "class", "value").text(parts[0]);
                if (parts.length > 1) {
                    html.element("small", " " + parts[1]);
                }
                html.close("dd");
                html.element("dd", figure.metric().meaning(), "class", "meaning");
                expected(figure.metric().name());
                html.close("div").line();
            }
            html.close("dl");
        }
        html.close("section").line();
    }

    /** Writes what was expected of a metric, if anything. */
    private void expected(String name) {
        for (Verdict verdict : result.verdicts()) {
            if (verdict.expectation().startsWith(name + ":")) {
                String bound =
                        verdict.expectation().substring(name.length() + 1).strip();
                html.element(
                        "dd",
                        (verdict.met() ? "✓ " : "✕ ") + bound,
                        "class",
                        "verdict " + (verdict.met() ? "good" : "bad"));
            }
        }
    }

    private void faults() {
        int all = result.faults().size();
        section("Faults", "What the scenario did", all == 0 ? "" : "The numbers are those of the flags in the plots.");
        if (all == 0) {
            empty("Nothing: it has no faults, or none had begun when the run ended.");
        } else {
            html.open("div", "class", all > LONG ? "card scroll tall" : "card scroll")
                    .open("table");
            head("No.", "number narrow", "At", "number narrow", "What", "");
            html.open("tbody");
            int number = 0;
            for (Incident fault : result.faults().subList(0, Math.min(all, MAX_LINES))) {
                number++;
                html.open("tr").element("td", String.valueOf(number), "class", "number");
                html.element("td", moment(fault.seconds()), "class", "number");
                html.element("td", fault.text()).close("tr").line();
            }
            html.close("tbody").close("table").close("div");
            leftOut(all);
        }
        html.close("section").line();
    }

    /** Formats a virtual time to the millisecond, to tell events within a second apart. */
    private static String moment(double seconds) {
        return String.format(Locale.ROOT, "%.3f s", seconds);
    }

    private void leftOut(int all) {
        if (all > MAX_LINES) {
            html.element("p", (all - MAX_LINES) + " more are in result.json.", "class", "lead");
        }
    }

    /** Figures for plots, or one sentence that says why there are none. */
    private void plots(List<Plot> plots, String why) {
        if (plots.isEmpty()) {
            empty(why);
            return;
        }
        html.open("div", "class", "plots");
        for (Plot plot : plots) {
            html.open("figure", "class", plots.size() == 1 ? "plot wide" : "plot", "id", plot.id());
            html.open("figcaption").element("h3", plot.title());
            caption(plot);
            html.close("figcaption").open("div", "class", "canvas");
            html.element("noscript", "The plot is drawn by a script, and scripts are switched off.");
            html.close("div");
            if (plot.kind().equals("ecdf")) {
                quantiles(plot);
            }
            html.close("figure").line();
        }
        html.close("div").line();
    }

    /** Writes what a plot's lines mean. */
    private void caption(Plot plot) {
        if (plot.logarithmic()) {
            html.element("p", "The axis of time is logarithmic, as a few values lie far beyond the others.");
        }
        if (plot.kind().equals("ecdf")
                && plot.lines().stream().anyMatch(line -> figure(Metric.unfinished(line.name())) > 0)) {
            html.element(
                    "p", "Unfinished measurements are drawn with their time so far, so the true times are longer.");
        }
        List<Plot.Line> told = plot.lines().stream()
                .filter(line -> plot.kind().equals("time") && !line.meaning().isEmpty())
                .toList();
        if (told.isEmpty()) {
            return;
        }
        html.open("p");
        String separator = "";
        for (Plot.Line line : told) {
            html.text(separator);
            separator = "; ";
            if (plot.lines().size() > 1) {
                html.element("span", line.name() + ":", "class", "nobr").text(" ");
            }
            html.text(line.meaning());
        }
        html.close("p");
    }

    private void quantiles(Plot plot) {
        html.open("div", "class", "scroll").open("table");
        head(
                "Seconds", "", "Count", "number", "Mean", "number", "Median", "number", "p90", "number", "p99",
                "number", "Most", "number");
        html.open("tbody");
        for (Plot.Line line : plot.lines()) {
            var samples = result.samples().get(line.name());
            if (samples != null) {
                html.open("tr").element("th", line.name(), "scope", "row", "class", "name");
                html.element("td", Unit.COUNT.show(samples.size()), "class", "number");
                for (double value : new double[] {
                    samples.mean(),
                    samples.quantile(0.5),
                    samples.quantile(0.9),
                    samples.quantile(0.99),
                    samples.quantile(1)
                }) {
                    String bound = figure(Metric.unfinished(line.name())) > 0 ? "≥ " : "";
                    html.element("td", bound + Unit.SECONDS.show(value), "class", "number");
                }
                html.close("tr").line();
            }
        }
        html.close("tbody").close("table").close("div");
    }

    private String noEvents() {
        return figure("events-sent") > 0
                ? "User events were sent, but no member heard one in time to be measured."
                : "The scenario sends no user events: add some to its workload to see how soon they are heard.";
    }

    private String noDetections() {
        return figure("undetected") > 0
                ? "Members ended, but nobody reported them as failed within the run."
                : "No process ended during the run, so that there was nothing to detect.";
    }

    private String noState() {
        return figure("state-writes") > 0
                ? "Shared state was written, but no write was seen elsewhere."
                : "The scenario writes no shared state: add writes to its workload to see how soon they are visible.";
    }

    private double figure(String name) {
        return result.metrics().getOrDefault(name, 0.0);
    }

    /** Writes the watched member's story, with the scenario's actions set off in between. */
    private void story() {
        section("History", "The history of " + (result.watched().isEmpty() ? "one member" : result.watched()), "");
        if (result.story().isEmpty()) {
            empty(
                    result.watched().isEmpty()
                            ? "No member was watched."
                            : "Nothing happened to " + result.watched() + ".");
        } else {
            List<Map.Entry<Incident, Boolean>> all = new ArrayList<>();
            result.faults().forEach(fault -> all.add(Map.entry(fault, true)));
            result.story().forEach(incident -> all.add(Map.entry(incident, false)));
            all.sort(Comparator.comparingDouble(each -> each.getKey().seconds()));
            html.open("div", "class", all.size() > 2 * LONG ? "card scroll tall" : "card")
                    .open("ol", "class", "story");
            for (Map.Entry<Incident, Boolean> each : all.subList(0, Math.min(all.size(), MAX_LINES))) {
                html.open("li", "class", each.getValue() ? "fault" : "");
                html.element("time", moment(each.getKey().seconds()));
                html.open("span", "class", "rail").close("span");
                html.element("span", each.getKey().text(), "class", "text")
                        .close("li")
                        .line();
            }
            html.close("ol").close("div");
            leftOut(all.size());
        }
        html.close("section").line();
    }

    private void allFigures() {
        section("All metrics", "All metrics", "");
        if (result.metrics().isEmpty()) {
            empty("Nothing could be measured in this run.");
            html.close("section").line();
            return;
        }
        html.open("div", "class", "card scroll").open("table").open("thead").open("tr");
        html.element("th", "Figure", "scope", "col");
        html.element("th", "Value", "scope", "col", "class", "number", "colspan", "4");
        html.element("th", "Meaning", "scope", "col").close("tr").close("thead").line();
        html.open("tbody");
        for (Figures.Topic topic : Figures.byTopic(result)) {
            html.open("tr", "class", "topic")
                    .element("th", topic.title(), "scope", "colgroup", "colspan", "6")
                    .close("tr");
            for (Figures.Single figure : topic.singles()) {
                html.open("tr").element("th", figure.metric().name(), "scope", "row", "class", "name");
                html.element("td", figure.shown(), "class", "number", "colspan", "4");
                html.element("td", figure.metric().meaning(), "class", "meaning")
                        .close("tr")
                        .line();
            }
            if (!topic.spreads().isEmpty()) {
                spreads(topic.spreads());
            }
        }
        html.close("tbody").close("table").close("div").close("section").line();
    }

    private void spreads(List<Figures.Spread> spreads) {
        html.open("tr").open("td").close("td");
        Metric.QUANTILES.forEach(quantile -> html.element("th", quantile, "scope", "col", "class", "number"));
        html.open("td").close("td").close("tr").line();
        for (Figures.Spread spread : spreads) {
            html.open("tr").element("th", spread.name(), "scope", "row", "class", "name");
            Metric.QUANTILES.forEach(quantile -> html.element("td", spread.shown(quantile), "class", "number"));
            html.element("td", spread.meaning(), "class", "meaning").close("tr").line();
        }
    }

    private void scenario() {
        section(
                "Scenario",
                "The scenario, and how to run it again",
                "The same scenario and seed give the same result, with the same trace hash. From the folder of this page:");
        html.element(
                "pre", "hearsay sim run " + ResultFolder.SCENARIO + " --seed " + result.seed(), "class", "command");
        String node = result.watched().isEmpty() ? "" : " --node " + result.watched();
        html.element("pre", "hearsay sim replay " + ResultFolder.RESULT + node + " | less", "class", "command");
        if (result.text().isBlank()) {
            empty("This result does not hold the scenario it was run from.");
        } else {
            html.open("pre", "class", "source", "tabindex", "0", "aria-label", "Scenario");
            int number = 0;
            for (String line : lines.all()) {
                number++;
                html.open("span", "class", "l" + verdict(number), "id", "line-" + number);
                int comment = line.startsWith("#") ? 0 : line.indexOf(" #");
                if (comment >= 0) {
                    html.text(line.substring(0, comment)).element("span", line.substring(comment), "class", "comment");
                } else {
                    html.text(line);
                }
                html.close("span");
            }
            html.close("pre");
        }
        html.close("section").line();
    }

    /** Returns the class that colours an expectation's line by its verdict. */
    private String verdict(int line) {
        List<Verdict> here = result.verdicts().stream()
                .filter(verdict -> lines.of(verdict) == line)
                .toList();
        if (here.isEmpty()) {
            return "";
        }
        return here.stream().allMatch(Verdict::met) ? " good" : " bad";
    }
}
