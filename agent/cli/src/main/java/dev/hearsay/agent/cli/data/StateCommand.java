package dev.hearsay.agent.cli.data;

import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.args.Verb;
import dev.hearsay.agent.cli.command.ValueCommand;
import dev.hearsay.agent.cli.output.ListPrinter;
import dev.hearsay.agent.cli.output.ValueText;
import dev.hearsay.agent.remote.Confirm;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.agent.rpc.RpcMap;
import dev.hearsay.agent.rpc.StateClient;
import dev.hearsay.api.StateBackup.Existing;
import dev.hearsay.api.StateType;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hearsay state}. */
@Command(
        name = "state",
        sortOptions = false,
        customSynopsis = {
            "hearsay state list [-type TYPE | -member NAME] [options]",
            "   or: hearsay state get [-member NAME] [options] KEY",
            "   or: hearsay state put [options] KEY VALUE",
            "   or: hearsay state delete [options] KEY",
            "   or: hearsay state watch [-type TYPE] [-name NAME] [options]",
            "   or: hearsay state stats [options]",
            "   or: hearsay state export [-force] [-overwrite] [options] FILE",
            "   or: hearsay state import [-keep-existing] [options] FILE"
        },
        description = {
            "",
            "Shows the shared state: maps, sets, counters, registers, and facts, which are per-member values: each member publishes its own. put and delete change a fact of this agent, which lasts as long as the agent runs. watch shows every change "
                    + "until Ctrl-C.",
            "",
            "export saves all maps, sets, counters and registers in FILE. import checks FILE and writes its entries again: deleted keys "
                    + "come back, and keys that were added since stay. With - as FILE they use the standard output and input.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  hearsay state put zone eu-1",
            "  hearsay state get -member=web-2 zone",
            "  hearsay state list",
            "  hearsay state watch -type=map -name=routes -format=json",
            "  hearsay state export state.backup",
            "  hearsay state import state.backup",
            "",
            "get exits with 1 if the fact is not there."
        })
public final class StateCommand extends ValueCommand {
    private static final List<Verb> VERBS = List.of(
            Verb.of("list", "", "reading state"),
            Verb.of("get", "KEY", "reading state"),
            Verb.of("put", "KEY VALUE", "writing state"),
            Verb.of("delete", "KEY", "writing state"),
            Verb.of("watch", "", "watching state"),
            Verb.of("stats", "", "querying agent"),
            Verb.of("export", "FILE", "exporting state"),
            Verb.of("import", "FILE", "importing state"));
    /** The prefix of the agent's metrics about shared state. */
    private static final String FIGURES = "hearsay.state_";

    @Option(
            names = "-member",
            paramLabel = "NAME",
            description = "With get: a fact of this member, not of the agent's own. With list: its facts.")
    private String memberFlag = "";

    @Option(
            names = "-type",
            paramLabel = "fact|map|set|counter|register",
            description = "With list and watch: only this type.")
    private String typeFlag = "";

    @Option(
            names = "-name",
            paramLabel = "NAME",
            description = "With watch: only the collection of this name; of facts, the member.")
    private String nameFlag = "";

    @Option(names = "-keep-existing", description = "With import: only adds what is missing, and overwrites no value.")
    private boolean keepExistingFlag;

    @Option(
            names = "-force",
            description = "With export: saves the state even if the agent is cut off from its cluster.")
    private boolean forceFlag;

    @Option(
            names = "-overwrite",
            description =
                    "With export: replaces FILE even if it has a backup whose writes this agent may never have received.")
    private boolean overwriteFlag;

    @Option(names = "-confirm", paramLabel = "N|all", description = ConfirmFlags.MEMBERS_HELP)
    private @Nullable String confirmFlag;

    @Option(names = "-confirm-timeout", paramLabel = "TIME", description = ConfirmFlags.TIMEOUT_HELP)
    private @Nullable String confirmTimeoutFlag;

    @Parameters(
            arity = "0..*",
            hideParamSyntax = true,
            paramLabel = "list|get|put|delete|watch|stats|export|import",
            description = "What to do.")
    private final List<String> words = new ArrayList<>();

    private Confirm confirm = Confirm.AUTO;
    private @Nullable StateType type;
    private byte[] value = new byte[0];

    public StateCommand(PrintStream out, PrintStream err) {
        super("state", VERBS, out, err);
    }

    @Override
    protected void check() throws UsageException {
        choose(words);
        only("-confirm", confirmFlag != null, "put", "delete");
        confirm = ConfirmFlags.read(confirmFlag, confirmTimeoutFlag);
        only("-member", !memberFlag.isEmpty(), "list", "get");
        only("-type", !typeFlag.isEmpty(), "list", "watch");
        only("-name", !nameFlag.isEmpty(), "watch");
        only("-keep-existing", keepExistingFlag, "import");
        only("-force", forceFlag, "export");
        only("-overwrite", overwriteFlag, "export");
        fileOnly("put");
        if (verb().equals("export") || verb().equals("import")) {
            BackupTransfer.check(arg(0));
        }
        for (StateType each : StateType.values()) {
            type = each.text().equals(typeFlag) ? each : type;
        }
        if (type == null && !typeFlag.isEmpty()) {
            throw UsageException.invalid("-type", typeFlag, "must be fact, map, set, counter or register");
        }
        if (type != null && !memberFlag.isEmpty()) {
            throw new UsageException("-type and -member exclude each other");
        }
        value = verb().equals("put") ? value(1) : value;
    }

    @Override
    protected int run(RpcClient agent) throws IOException, RpcException {
        StateClient state = agent.state().with(confirm);
        String key = arg(0);
        return switch (verb()) {
            case "list" ->
                memberFlag.isEmpty() ? list(state) : showEntries(state, StateType.FACT, memberFlag, "member", "facts");
            case "get" -> get(key, state.fact(memberFlag, key));
            case "put" -> {
                state.say(key, value);
                yield done("Set this member's fact '" + ValueText.cell(key) + "'");
            }
            case "delete" ->
                gone(
                        "Deleted this member's fact '" + ValueText.cell(key) + "'",
                        state.unsay(key).changed(),
                        "this member has no fact '" + ValueText.cell(key) + "'");
            case "watch" -> new StateWatch(out, err, json, base64Flag).run(agent, type, nameFlag);
            case "export" -> new BackupTransfer(out, err, json, arg(0)).export(state, forceFlag, overwriteFlag);
            case "import" ->
                new BackupTransfer(out, err, json, arg(0))
                        .importFrom(state, keepExistingFlag ? Existing.KEEP : Existing.OVERWRITE);
            default -> stats(agent);
        };
    }

    private int get(String key, StateClient.Found found) throws IOException {
        if (!found.found()) {
            String who = memberFlag.isEmpty() ? "The agent's member" : "Member '" + ValueText.cell(memberFlag) + "'";
            return missing(who + " does not say '" + ValueText.cell(key) + "', or is not known");
        }
        return showEntry(key, found.values().get(0));
    }

    private int list(StateClient state) throws IOException, RpcException {
        ListPrinter list = new ListPrinter(out, json, Map.of("collections", List.of()));
        state.list(type, "", item -> {
            boolean counter = item.has("Number");
            Map<String, Object> each = new LinkedHashMap<>();
            each.put("type", item.text("Type"));
            each.put("name", item.text("Name"));
            each.put(counter ? "value" : "count", item.number(counter ? "Number" : "Count"));
            if (json) {
                list.element(each);
            } else {
                list.row(item.text("Type"), ValueText.cell(item.text("Name")), amount(item));
            }
        });
        list.finish();
        return 0;
    }

    private static String amount(RpcMap item) {
        if (item.has("Number")) {
            return String.valueOf(item.number("Number"));
        }
        long count = item.number("Count");
        String of = switch (item.text("Type")) {
            case "fact" -> "fact";
            case "map" -> "key";
            case "set" -> "element";
            default -> "value";
        };
        return count + " " + of + (count == 1 ? "" : "s");
    }

    private int stats(RpcClient agent) throws IOException, RpcException {
        Map<String, String> figures = new TreeMap<>(agent.stats().map("serf").asTexts());
        figures.keySet().removeIf(name -> !name.startsWith(FIGURES));
        List<List<String>> rows = new ArrayList<>();
        Map<String, Object> all = new LinkedHashMap<>();
        figures.forEach((name, figure) -> {
            rows.add(List.of(name.substring(FIGURES.length()), figure));
            all.put(name.substring(FIGURES.length()), figure);
        });
        show(rows, all);
        return 0;
    }
}
