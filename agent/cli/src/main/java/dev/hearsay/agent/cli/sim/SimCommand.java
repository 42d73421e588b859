package dev.hearsay.agent.cli.sim;

import dev.hearsay.agent.cli.command.CliCommand;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/** {@code hearsay sim}, which lists its subcommands and finds them by name. */
@Command(name = "sim", customSynopsis = "hearsay sim <command> [<args>]")
public final class SimCommand extends CliCommand {
    /** All commands, in the order of the help. */
    private static final List<Entry> COMMANDS = List.of(
            new Entry("run", "Runs a scenario, and reports the result", SimRunCommand::new),
            new Entry("replay", "Repeats a run, and prints what each member received and did", SimReplayCommand::new),
            new Entry("sweep", "Runs it with many seeds at every point of a grid, on all cores", SimSweepCommand::new),
            new Entry("merge", "Combines the shards of a sweep", SimMergeCommand::new),
            new Entry("compare", "Tests whether two results differ significantly", SimCompareCommand::new),
            new Entry("fuzz", "Runs random scenarios, and shrinks those that fail", SimFuzzCommand::new),
            new Entry("rumor", "Spreads one piece of news among a million members", SimRumorCommand::new),
            new Entry("list", "Lists the scenarios that come with Hearsay", SimListCommand::new),
            new Entry("show", "Prints one of them, as a starting point", SimShowCommand::new),
            new Entry("metrics", "Lists the metrics that a scenario can check", SimMetricsCommand::new),
            new Entry("validate", "Repeats published experiments on gossip", SimValidateCommand::new));

    /** A subcommand with its one-line summary. {@code maker} takes the output and the error stream. */
    private record Entry(String name, String does, BiFunction<PrintStream, PrintStream, Callable<Integer>> maker) {}

    /** Makes a command whose subcommands print to these streams. */
    public SimCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    /** Returns the subcommand of this name, or null. */
    public @Nullable Callable<Integer> command(String name) {
        return COMMANDS.stream()
                .filter(entry -> entry.name().equals(name))
                .findFirst()
                .map(entry -> entry.maker().apply(out, err))
                .orElse(null);
    }

    /** Returns all subcommands by name, in the order of the help. */
    public Map<String, Callable<Integer>> commands() {
        Map<String, Callable<Integer>> commands = new LinkedHashMap<>();
        COMMANDS.forEach(entry -> commands.put(entry.name(), entry.maker().apply(out, err)));
        return commands;
    }

    @Override
    public Integer call() {
        out.print(usage());
        return 0;
    }

    /** Returns the help text. */
    public String usage() {
        StringBuilder commands = new StringBuilder();
        COMMANDS.forEach(entry -> commands.append(String.format("    %-10s%s%n", entry.name(), entry.does())));
        return """
                Usage: hearsay sim <command> [<args>]

                Runs clusters in virtual time: what happens to a cluster if a rack loses its power, the network loses
                packets, or half of the members pause. A scenario is a file that says so; with a seed it gives the same
                result on every machine.

                %s
                To begin with:
                    hearsay sim run rack-loss --out result
                    hearsay sim show rack-loss > mine.yaml

                "hearsay sim <command> --help" explains a command.
                """.formatted(commands);
    }
}
