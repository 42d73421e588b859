package dev.hearsay.experiment.report;

import dev.hearsay.experiment.run.Metric.Unit;
import dev.hearsay.experiment.run.Omissions;
import dev.hearsay.experiment.run.RunResult;
import dev.hearsay.experiment.scenario.Headline;
import dev.hearsay.experiment.scenario.ScenarioException;
import dev.hearsay.experiment.scenario.ScenarioFile;
import java.util.List;
import java.util.Locale;

/** The head of the page: what was run, whether it came out as expected, and the way to the sections. */
record PageHeader(RunResult result) {
    /** Returns the header's HTML. */
    String write() {
        Html top = Page.header("Hearsay simulation", result.scenario(), badge(), result.passed())
                .line();
        Headline.of(result)
                .ifPresent(sentence -> top.open("p", "class", "about")
                        .element("strong", sentence)
                        .close("p")
                        .line());
        String about = about();
        if (!about.isEmpty()) {
            top.element("p", about, "class", "about").line();
        }
        Omissions.of(List.of(result.metrics()))
                .forEach(
                        sentence -> top.element("p", sentence, "class", "about").line());
        top.open("dl", "class", "facts");
        top.fact("Members", Unit.COUNT.show(result.members()), "");
        top.fact("Virtual time", Unit.SECONDS.show(result.seconds()), "");
        top.fact("Seed", String.valueOf(result.seed()), "");
        top.fact("Trace hash", result.traceHash(), "hash");
        top.close("dl").line();
        top.open("nav", "class", "contents", "aria-label", "Contents");
        List.of(
                        "Expected",
                        "Metrics",
                        "Faults",
                        "News",
                        "Failures",
                        "State",
                        "Course",
                        "History",
                        "All metrics",
                        "Scenario")
                .forEach(title -> top.element("a", title, "href", "#" + id(title)));
        return top.close("nav").close("div").close("header").toString();
    }

    /** Returns the scenario's own description. */
    private String about() {
        try {
            return ScenarioFile.read(result.scenario(), result.text()).about();
        } catch (ScenarioException e) {
            // Written for another version: it is shown as it is.
            return "";
        }
    }

    private String badge() {
        if (result.violation().isPresent()) {
            return "✕ An invariant broke";
        }
        if (!result.passed()) {
            return "✕ Expectations failed";
        }
        return result.verdicts().isEmpty() ? "✓ Completed" : "✓ As expected";
    }

    /** Returns the anchor of the section with that title. */
    static String id(String title) {
        return title.toLowerCase(Locale.ROOT).replace(' ', '-');
    }
}
