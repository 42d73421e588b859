package dev.hearsay.agent.cli.data;

import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.args.Verb;
import dev.hearsay.agent.cli.command.ValueCommand;
import dev.hearsay.agent.cli.output.ValueText;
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
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hearsay map}. */
@Command(
        name = "map",
        sortOptions = false,
        customSynopsis = {
            "hearsay map [list] [options] MAP",
            "   or: hearsay map get [options] MAP KEY",
            "   or: hearsay map put [options] MAP KEY VALUE",
            "   or: hearsay map delete [options] MAP KEY",
            "   or: hearsay map clear [options] MAP"
        },
        description = {
            "",
            "Reads and changes maps that all members share. The later write to a key wins. Reads show this agent's copy, and writes reach the other members a moment later. clear deletes all keys that this agent has.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  hearsay map put routes eu 10.0.0.1",
            "  hearsay map put -ttl=10m banners home sale",
            "  hearsay map put -file=logo.png pictures logo",
            "  hearsay map routes",
            "",
            "get exits with 1 if the key is not there."
        })
public final class MapCommand extends ValueCommand {
    private static final List<Verb> VERBS = List.of(
            Verb.of("list", "MAP", "reading map"),
            Verb.of("get", "MAP KEY", "reading map"),
            Verb.of("put", "MAP KEY VALUE", "writing map"),
            Verb.of("delete", "MAP KEY", "writing map"),
            Verb.of("clear", "MAP", "writing map"));

    @Option(
            names = "-ttl",
            paramLabel = "TIME",
            description = "With put: the key expires after this time, such as 10m. Default: never.")
    private String ttlFlag = "";

    @Option(names = "-confirm", paramLabel = "N|all", description = ConfirmFlags.MEMBERS_HELP)
    private @Nullable String confirmFlag;

    @Option(names = "-confirm-timeout", paramLabel = "TIME", description = ConfirmFlags.TIMEOUT_HELP)
    private @Nullable String confirmTimeoutFlag;

    @Parameters(
            arity = "0..*",
            hideParamSyntax = true,
            paramLabel = "list|get|put|delete|clear",
            description = "What to do. Default: list.")
    private final List<String> words = new ArrayList<>();

    private Confirm confirm = Confirm.AUTO;
    private Duration timeToLive = Duration.ZERO;
    private byte[] value = new byte[0];

    public MapCommand(PrintStream out, PrintStream err) {
        super("map", VERBS, out, err);
    }

    @Override
    protected void check() throws UsageException {
        // Alone, the word is the name of a map.
        choose(words.equals(List.of("clear")) ? List.of("list", "clear") : words, "list");
        only("-confirm", confirmFlag != null, "put", "delete", "clear");
        confirm = ConfirmFlags.read(confirmFlag, confirmTimeoutFlag);
        only("-ttl", !ttlFlag.isEmpty(), "put");
        fileOnly("put");
        timeToLive = timeToLive(ttlFlag);
        value = verb().equals("put") ? value(2) : value;
    }

    @Override
    protected int run(RpcClient agent) throws IOException, RpcException {
        StateClient state = agent.state().with(confirm);
        String map = arg(0);
        String key = arg(1);
        return switch (verb()) {
            case "list" -> showEntries(state, StateType.MAP, map, "map", "entries");
            case "get" -> get(map, key, state.mapValue(map, key));
            case "put" -> {
                state.put(map, key, value, timeToLive);
                yield done("Put '" + ValueText.cell(key) + "' into map '" + map + "'");
            }
            case "clear" -> clear(state, StateType.MAP);
            default ->
                gone(
                        "Deleted '" + ValueText.cell(key) + "' from map '" + map + "'",
                        state.delete(map, key).changed(),
                        "there was no '" + ValueText.cell(key) + "' in map '" + map + "'");
        };
    }

    private int get(String map, String key, StateClient.Found found) throws IOException {
        if (!found.found()) {
            return missing("There is no '" + ValueText.cell(key) + "' in map '" + map + "'");
        }
        return showEntry(key, found.values().get(0));
    }
}
