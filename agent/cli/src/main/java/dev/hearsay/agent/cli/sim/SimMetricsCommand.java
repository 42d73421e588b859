package dev.hearsay.agent.cli.sim;

import static dev.hearsay.agent.lean.GoJson.object;

import dev.hearsay.agent.cli.args.FlagValues;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.output.Columns;
import dev.hearsay.agent.lean.GoJson;
import dev.hearsay.experiment.run.Metric;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hearsay sim metrics}. */
@Command(
        name = "sim metrics",
        sortOptions = false,
        customSynopsis = "hearsay sim metrics [options]",
        description = {
            "",
            "Lists every metric: its name in scenarios and results, its unit, which direction is better, and its meaning. A suffix such as .p99 selects a quantile.",
            ""
        },
        footer = {"", "Examples:", "  hearsay sim metrics | grep event"})
final class SimMetricsCommand extends SimTask {
    @Option(names = "-format", order = 1, paramLabel = "text|json", description = "How to print. Default: text.")
    private String format = "text";

    SimMetricsCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    int run() throws UsageException {
        if (FlagValues.json(format)) {
            out.println(GoJson.show(
                    Metric.ALL.values().stream().map(SimMetricsCommand::fields).toList()));
            return PASSED;
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("NAME", "UNIT", "BETTER", "MEANING"));
        for (Metric metric : Metric.ALL.values()) {
            String unit = metric.unit().sign();
            rows.add(List.of(metric.name(), unit.isEmpty() ? "-" : unit, better(metric), metric.meaning()));
        }
        out.println(Columns.align(rows));
        return PASSED;
    }

    private static String better(Metric metric) {
        return metric.better().name().toLowerCase(Locale.ROOT);
    }

    private static Map<String, Object> fields(Metric metric) {
        return object(
                "name", metric.name(),
                "unit", metric.unit().sign(),
                "better", better(metric),
                "meaning", metric.meaning());
    }
}
