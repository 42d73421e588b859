package dev.hearsay.agent.cli.sim;

import static dev.hearsay.agent.lean.GoJson.object;

import dev.hearsay.agent.cli.args.FlagValues;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.output.Columns;
import dev.hearsay.agent.lean.GoJson;
import dev.hearsay.experiment.scenario.ReadyScenarios;
import dev.hearsay.experiment.scenario.Scenario;
import dev.hearsay.gossipsub.sim.Attack;
import dev.hearsay.gossipsub.sim.AttackRun;
import dev.hearsay.node.text.Durations;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hearsay sim list}. */
@Command(
        name = "sim list",
        sortOptions = false,
        customSynopsis = "hearsay sim list [options]",
        description = {
            "",
            "Lists the scenarios that come with Hearsay: how many members, how long, and what they show.",
            ""
        },
        footer = {"", "Examples:", "  hearsay sim list"})
final class SimListCommand extends SimTask {
    /** The width of the output, in columns: that of the help. */
    private static final int WIDTH = 100;

    @Option(names = "-format", order = 1, paramLabel = "text|json", description = "How to print. Default: text.")
    private String format = "text";

    private record Entry(String name, int members, Duration duration, String about) {
        static Entry of(Scenario scenario) {
            return new Entry(scenario.name(), scenario.members().count(), scenario.duration(), scenario.about());
        }

        static Entry of(Attack attack) {
            return new Entry(
                    attack.scenario(), AttackRun.HONEST_PEERS, Duration.ofSeconds(AttackRun.SECONDS), attack.about());
        }
    }

    SimListCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    int run() throws UsageException {
        boolean json = FlagValues.json(format);
        List<Entry> all = Stream.concat(
                        ReadyScenarios.names().stream()
                                .map(ReadyScenarios::scenario)
                                .map(Entry::of),
                        Stream.of(Attack.values()).map(Entry::of))
                .toList();
        if (json) {
            out.println(GoJson.show(all.stream().map(SimListCommand::fields).toList()));
        } else {
            int width =
                    all.stream().mapToInt(each -> each.name().length()).max().orElse(0);
            all.forEach(each -> print(each, width));
        }
        return PASSED;
    }

    private static Map<String, Object> fields(Entry scenario) {
        return object(
                "name", scenario.name(),
                "members", scenario.members(),
                "seconds", scenario.duration().toSeconds(),
                "about", scenario.about());
    }

    private void print(Entry scenario, int width) {
        String head = String.format(
                "%-" + width + "s  %6d members  %6s  ",
                scenario.name(),
                scenario.members(),
                Durations.text(scenario.duration()));
        // Show only the first sentence of the description.
        List<String> lines =
                Columns.wrap(scenario.about().replaceFirst("(?s)(?<=[.])\\s.*", ""), WIDTH - head.length());
        out.println(head + lines.get(0));
        lines.stream().skip(1).forEach(line -> out.println(" ".repeat(head.length()) + line));
    }
}
