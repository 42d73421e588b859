package dev.hearsay.agent.cli;

import dev.hearsay.agent.cli.args.FlagValues;
import dev.hearsay.agent.cli.command.CliCommand;
import dev.hearsay.agent.demo.Demo;
import dev.hearsay.agent.demo.DemoSettings;
import java.io.PrintStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hearsay demo}. */
@Command(
        name = "demo",
        sortOptions = false,
        customSynopsis = "hearsay demo [options]",
        description = {
            "",
            "Starts several agent processes on loopback addresses and opens the dashboard in a browser. They offer a service, share a value, and send an event and a query. The holder of a lease is killed: its instance is unlisted, and the lease moves. It restarts and gets the value back, and another agent shuts down gracefully. The agents then keep gossiping until Ctrl-C, so that you can watch them and try commands. Nothing is left behind.",
            ""
        },
        footer = {"", "Examples:", "  hearsay demo", "  hearsay demo --once | tee story.txt"})
final class DemoCommand extends CliCommand {
    @Option(names = "-nodes", paramLabel = "N", description = "How many agents, 3 to 20. Default: 5.")
    private String nodes = "5";

    @Option(
            names = "-base-port",
            paramLabel = "PORT",
            description = "The gossip port. The RPC port is the next one. Default: 7946.")
    private String basePort = "7946";

    @Option(names = "-once", description = "Exits after the demonstration.")
    private boolean once;

    @Option(names = "-no-open", description = "Does not open the dashboard in a browser; -once does not either.")
    private boolean silent;

    DemoCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    public Integer call() throws Exception {
        DemoSettings settings = new DemoSettings(
                FlagValues.number("--nodes", nodes, 3, 20),
                FlagValues.number("--base-port", basePort, 1024, 65_000),
                once,
                !silent && !once);
        return new Demo(settings, out, err).run();
    }
}
