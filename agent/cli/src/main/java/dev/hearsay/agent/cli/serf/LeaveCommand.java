package dev.hearsay.agent.cli.serf;

import dev.hearsay.agent.PlainText;
import dev.hearsay.agent.cli.command.ClientCommand;
import dev.hearsay.agent.remote.MemberCommands;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import java.io.IOException;
import java.io.PrintStream;
import picocli.CommandLine.Command;

/** {@code hearsay leave}. */
@Command(
        name = "leave",
        sortOptions = false,
        customSynopsis = "hearsay leave [options]",
        description = {
            "",
            "Makes the agent leave its cluster gracefully and stop. The others see it as left, not as failed. "
                    + "Exits with 3 if the agent has failed to hand over its data.",
            ""
        },
        footer = {"", "Example:", "  hearsay leave -rpc-addr=127.0.0.1:7374"})
public final class LeaveCommand extends ClientCommand {

    public LeaveCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    protected String doing() {
        return "leaving";
    }

    @Override
    protected int run(RpcClient agent) throws IOException, RpcException {
        try {
            agent.leave();
        } catch (RpcException e) {
            String message = String.valueOf(e.getMessage());
            if (!message.startsWith(MemberCommands.LOST_DATA)) {
                throw e;
            }
            err.println(PlainText.line(message));
            return MemberCommands.LOST_DATA_EXIT;
        }
        out.println("Graceful leave complete");
        return 0;
    }
}
