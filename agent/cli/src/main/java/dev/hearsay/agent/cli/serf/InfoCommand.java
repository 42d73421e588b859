package dev.hearsay.agent.cli.serf;

import dev.hearsay.agent.PlainText;
import dev.hearsay.agent.cli.command.FormattedCommand;
import dev.hearsay.agent.lean.GoJson;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.agent.rpc.RpcMap;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;

/** {@code hearsay info}. */
@Command(
        name = "info",
        sortOptions = false,
        customSynopsis = "hearsay info [options]",
        description = {
            "",
            "Shows metrics of the agent: its name and tags, how many members it knows, queues, health.",
            ""
        },
        footer = {"", "Examples:", "  hearsay info", "  hearsay info -format=json"})
public final class InfoCommand extends FormattedCommand {
    public InfoCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    protected String doing() {
        return "querying agent";
    }

    @Override
    protected int run(RpcClient agent) throws IOException, RpcException {
        RpcMap stats = agent.stats();
        Map<String, Map<String, String>> sections = new TreeMap<>();
        stats.names()
                .forEach(
                        name -> sections.put(name, new TreeMap<>(stats.map(name).asTexts())));
        if (json) {
            out.println(GoJson.show(sections));
            return 0;
        }
        sections.forEach((section, values) -> {
            out.println(section + ":");
            values.forEach((name, value) -> out.println("\t" + PlainText.line(name + " = " + value)));
        });
        return 0;
    }
}
