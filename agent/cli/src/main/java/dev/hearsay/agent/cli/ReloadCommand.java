package dev.hearsay.agent.cli;

import dev.hearsay.agent.PlainText;
import dev.hearsay.agent.cli.command.ClientCommand;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import java.io.IOException;
import java.io.PrintStream;
import picocli.CommandLine.Command;

/** {@code hearsay reload}. */
@Command(
        name = "reload",
        sortOptions = false,
        customSynopsis = "hearsay reload [options]",
        description = {
            "",
            "Makes the agent read its configuration files again, as SIGHUP does, and waits for the result. If a file has a mistake, nothing changes, and the command names file and line.",
            ""
        },
        footer = {
            "",
            "Example:",
            "  hearsay reload",
            "",
            "Exits with 1 if the reload fails. A change that needs a restart causes only a warning."
        })
final class ReloadCommand extends ClientCommand {

    ReloadCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    protected String doing() {
        return "reloading the configuration";
    }

    @Override
    protected int run(RpcClient agent) throws IOException, RpcException {
        String unapplied = agent.reload();
        if (!unapplied.isEmpty()) {
            err.println("Warning: " + PlainText.line(unapplied));
        }
        out.println("Configuration reloaded");
        return 0;
    }
}
