package dev.hearsay.agent.cli.data;

import static dev.hearsay.agent.lean.GoJson.object;

import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.args.Verb;
import dev.hearsay.agent.cli.command.ValueCommand;
import dev.hearsay.agent.cli.output.ListPrinter;
import dev.hearsay.agent.lean.GoJson;
import dev.hearsay.agent.remote.Confirm;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.agent.rpc.StateClient;
import dev.hearsay.api.StateType;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hearsay set}. */
@Command(
        name = "set",
        sortOptions = false,
        customSynopsis = {
            "hearsay set list [options] SET",
            "   or: hearsay set contains [options] SET ELEMENT",
            "   or: hearsay set add [options] SET ELEMENT",
            "   or: hearsay set remove [options] SET ELEMENT",
            "   or: hearsay set clear [options] SET"
        },
        description = {
            "",
            "Reads and changes sets that all members share. An element that is added and removed at the same time stays. clear removes all elements that this agent has.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  hearsay set add drained web-3",
            "  hearsay set contains drained web-3 && echo 'no traffic to web-3'",
            "  hearsay set list -format=json drained",
            "",
            "contains exits with 1 if the element is not there."
        })
public final class SetCommand extends ValueCommand {
    private static final List<Verb> VERBS = List.of(
            Verb.of("list", "SET", "reading set"),
            Verb.of("contains", "SET ELEMENT", "reading set"),
            Verb.of("add", "SET ELEMENT", "writing set"),
            Verb.of("remove", "SET ELEMENT", "writing set"),
            Verb.of("clear", "SET", "writing set"));

    @Option(
            names = "-ttl",
            paramLabel = "TIME",
            description = "With add: the element expires after this time, such as 10m. Default: never.")
    private String ttlFlag = "";

    @Option(names = "-confirm", paramLabel = "N|all", description = ConfirmFlags.MEMBERS_HELP)
    private @Nullable String confirmFlag;

    @Option(names = "-confirm-timeout", paramLabel = "TIME", description = ConfirmFlags.TIMEOUT_HELP)
    private @Nullable String confirmTimeoutFlag;

    @Parameters(
            arity = "0..*",
            hideParamSyntax = true,
            paramLabel = "list|contains|add|remove|clear",
            description = "What to do.")
    private final List<String> words = new ArrayList<>();

    private Confirm confirm = Confirm.AUTO;
    private Duration timeToLive = Duration.ZERO;
    private byte[] element = new byte[0];

    public SetCommand(PrintStream out, PrintStream err) {
        super("set", VERBS, out, err);
    }

    @Override
    protected void check() throws UsageException {
        choose(words);
        only("-confirm", confirmFlag != null, "add", "remove", "clear");
        confirm = ConfirmFlags.read(confirmFlag, confirmTimeoutFlag);
        only("-ttl", !ttlFlag.isEmpty(), "add");
        fileOnly("contains", "add", "remove");
        timeToLive = timeToLive(ttlFlag);
        element = verb().equals("list") || verb().equals("clear") ? element : value(1);
    }

    @Override
    protected int run(RpcClient agent) throws IOException, RpcException {
        StateClient state = agent.state().with(confirm);
        String set = arg(0);
        String shown = "'" + cell(element) + "'";
        return switch (verb()) {
            case "list" -> list(state, set);
            case "contains" -> contains(state.contains(set, element));
            case "add" -> {
                state.add(set, element, timeToLive);
                yield done("Added " + shown + " to set '" + set + "'");
            }
            case "clear" -> clear(state, StateType.SET);
            default ->
                gone(
                        "Removed " + shown + " from set '" + set + "'",
                        state.remove(set, element).changed(),
                        "there was no " + shown + " in set '" + set + "'");
        };
    }

    private int contains(boolean there) {
        out.println(json ? GoJson.show(Map.of("contains", there)) : String.valueOf(there));
        return there ? 0 : 1;
    }

    private int list(StateClient state, String set) throws IOException, RpcException {
        ListPrinter list = new ListPrinter(out, json, object("set", set, "elements", List.of()));
        state.list(StateType.SET, set, item -> {
            if (json) {
                list.element(value(item.bytes("Key")));
            } else {
                out.println(cell(item.bytes("Key")));
            }
        });
        list.finish();
        return 0;
    }
}
