package dev.hearsay.experiment.report;

import dev.hearsay.experiment.run.Incident;
import dev.hearsay.experiment.run.RunResult;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes a result as one self-contained page, which can be opened from a disk or sent by mail. Its policy (CSP) forbids
 * all requests, and all scripts but its own two. The text is in the page itself; scripts only draw.
 */
public final class HtmlReport {
    private HtmlReport() {}

    /** Writes the page. */
    public static void write(RunResult result, Appendable out) throws IOException {
        PageSections page = new PageSections(result);
        String sections = page.sections();
        Page.write(
                out,
                result.scenario() + ", seed " + result.seed() + " – Hearsay",
                new PageHeader(result).write(),
                sections,
                data(result, page.plots()),
                "data.js",
                "plots.js",
                "page.js");
    }

    /** Returns the data that the script draws. */
    private static Map<String, Object> data(RunResult result, List<Plot> plots) {
        List<Map<String, Object>> faults = result.faults().stream()
                .filter(fault -> Double.isFinite(fault.seconds()))
                .map(HtmlReport::fault)
                .toList();
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("plots", plots);
        data.put("faults", faults);
        return data;
    }

    private static Map<String, Object> fault(Incident fault) {
        return Map.of("at", fault.seconds(), "text", fault.text());
    }
}
