package dev.hearsay.agent.cli.serf;

import dev.hearsay.agent.cli.args.FlagValues;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.command.ClientCommand;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hearsay join}. */
@Command(
        name = "join",
        sortOptions = false,
        customSynopsis = "hearsay join [options] address ...",
        description = {
            "",
            "Tells a running agent to join a cluster through one or more of its members.",
            "One answer is enough: that member knows all the others.",
            ""
        },
        footer = {"", "Examples:", "  hearsay join 10.0.0.5", "  hearsay join -rpc-addr=127.0.0.1:7374 127.0.0.1:7946"})
public final class JoinCommand extends ClientCommand {
    @Option(names = "-replay", description = "Also replays recent user events.")
    private boolean replayFlag;

    @Parameters(
            arity = "0..*",
            paramLabel = "address",
            description = "Where a member listens: host, host:port or [ipv6]:port. Default port: 7946.")
    private final List<String> words = new ArrayList<>();

    public JoinCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    protected void check() throws UsageException {
        if (words.isEmpty()) {
            throw new UsageException("at least one address to join must be given");
        }
        for (String address : words) {
            FlagValues.hostPort("address", address, 0);
        }
    }

    @Override
    protected String doing() {
        return "joining the cluster";
    }

    @Override
    protected int run(RpcClient agent) throws IOException, RpcException {
        int contacted = agent.join(words, replayFlag);
        // Serf's agent counts itself, and ours does not. Its own address is not an error, but not another node either.
        out.println(
                contacted == 0
                        ? "No other node was contacted: only the agent itself has answered."
                        : "Successfully joined cluster by contacting " + contacted + " nodes.");
        return 0;
    }
}
