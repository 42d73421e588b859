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
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hearsay tags}. */
@Command(
        name = "tags",
        sortOptions = false,
        customSynopsis = "hearsay tags [options]",
        description = {"", "Changes the agent's tags. \"hearsay members\" shows the tags of all.", ""},
        footer = {"", "Examples:", "  hearsay tags -set role=web -set version=1.2", "  hearsay tags -delete maintenance"
        })
public final class TagsCommand extends ClientCommand {
    @Option(names = "-set", paramLabel = "KEY=VALUE", description = "Sets a tag. May be repeated.")
    private final List<String> setFlag = new ArrayList<>();

    @Option(names = "-delete", paramLabel = "KEY", description = "Removes a tag, if there is one. May be repeated.")
    private final List<String> deleteFlag = new ArrayList<>();

    private Map<String, String> pairs = Map.of();

    public TagsCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    protected void check() throws UsageException {
        pairs = FlagValues.pairs("-set", setFlag);
        if (setFlag.isEmpty() && deleteFlag.isEmpty()) {
            throw new UsageException("nothing to change: give -set or -delete");
        }
    }

    @Override
    protected String doing() {
        return "setting tags";
    }

    @Override
    protected int run(RpcClient agent) throws IOException, RpcException {
        agent.tags(pairs, deleteFlag);
        out.println("Successfully updated agent tags");
        return 0;
    }
}
