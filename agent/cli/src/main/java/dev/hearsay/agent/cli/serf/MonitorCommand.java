package dev.hearsay.agent.cli.serf;

import dev.hearsay.agent.PlainText;
import dev.hearsay.agent.cli.args.FlagValues;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.command.ClientCommand;
import dev.hearsay.agent.cli.output.StreamPrinter;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.agent.rpc.RpcMap;
import dev.hearsay.agent.rpc.RpcMember;
import java.io.IOException;
import java.io.PrintStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hearsay monitor}. */
@Command(
        name = "monitor",
        sortOptions = false,
        customSynopsis = "hearsay monitor [options]",
        description = {
            "",
            "Shows the recent log lines of an agent, and then its log and its events as they occur, until Ctrl-C.",
            "It can show more than the agent prints itself: with -log-level=debug, what the protocol does.",
            ""
        },
        footer = {"", "Examples:", "  hearsay monitor", "  hearsay monitor -log-level=debug"})
public final class MonitorCommand extends ClientCommand {
    @Option(
            names = "-log-level",
            paramLabel = "trace|debug|info|warn|err",
            description = "The lowest level to show. Default: info.")
    private String logLevelFlag = "info";

    public MonitorCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    protected void check() throws UsageException {
        FlagValues.level("-log-level", logLevelFlag);
    }

    @Override
    protected String doing() {
        return "monitoring";
    }

    @Override
    protected int run(RpcClient agent) throws IOException, RpcException {
        agent.stream("*");
        agent.monitor(logLevelFlag);
        return new StreamPrinter(out, err)
                .run(
                        agent,
                        this::show,
                        "Remote side ended the monitor! This usually means that the remote side has exited or crashed.");
    }

    private void show(RpcMap item) {
        if (item.has("Log")) {
            out.println(PlainText.block(item.text("Log")));
            return;
        }
        out.println("Event Info:");
        for (String name : item.names()) {
            if (name.equals("Members")) {
                for (RpcMap each : item.maps(name)) {
                    RpcMember m = RpcMember.read(each);
                    out.println("\tMember: " + PlainText.line(m.name()) + " " + m.address() + " " + m.status());
                }
            } else {
                String text = item.text(name);
                out.println("\t" + name + ": " + PlainText.line(text.isEmpty() ? item.show(name) : '"' + text + '"'));
            }
        }
    }
}
