package dev.hearsay.agent.cli.data;

import static dev.hearsay.agent.lean.GoJson.object;

import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.args.Verb;
import dev.hearsay.agent.cli.command.ValueCommand;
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
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hearsay register}. */
@Command(
        name = "register",
        sortOptions = false,
        customSynopsis = {
            "hearsay register get [options] NAME",
            "   or: hearsay register set [options] NAME VALUE",
            "   or: hearsay register clear [options] NAME"
        },
        description = {
            "",
            "Reads and changes registers that all members share. Concurrent writes are all kept, until a later write replaces them.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  hearsay register set price 9.90",
            "  hearsay register get price",
            "",
            "get exits with 1 if the register is empty."
        })
public final class RegisterCommand extends ValueCommand {
    private static final List<Verb> VERBS = List.of(
            Verb.of("get", "NAME", "reading register"),
            Verb.of("set", "NAME VALUE", "writing register"),
            Verb.of("clear", "NAME", "writing register"));

    @Option(
            names = "-ttl",
            paramLabel = "TIME",
            description = "With set: the value expires after this time, such as 10m. Default: never.")
    private String ttlFlag = "";

    @Option(names = "-confirm", paramLabel = "N|all", description = ConfirmFlags.MEMBERS_HELP)
    private @Nullable String confirmFlag;

    @Option(names = "-confirm-timeout", paramLabel = "TIME", description = ConfirmFlags.TIMEOUT_HELP)
    private @Nullable String confirmTimeoutFlag;

    @Parameters(arity = "0..*", hideParamSyntax = true, paramLabel = "get|set|clear", description = "What to do.")
    private final List<String> words = new ArrayList<>();

    private Confirm confirm = Confirm.AUTO;
    private Duration timeToLive = Duration.ZERO;
    private byte[] value = new byte[0];

    public RegisterCommand(PrintStream out, PrintStream err) {
        super("register", VERBS, out, err);
    }

    @Override
    protected void check() throws UsageException {
        choose(words);
        only("-confirm", confirmFlag != null, "set", "clear");
        confirm = ConfirmFlags.read(confirmFlag, confirmTimeoutFlag);
        only("-ttl", !ttlFlag.isEmpty(), "set");
        fileOnly("set");
        timeToLive = timeToLive(ttlFlag);
        value = verb().equals("set") ? value(1) : value;
    }

    @Override
    protected int run(RpcClient agent) throws IOException, RpcException {
        StateClient state = agent.state().with(confirm);
        String name = arg(0);
        return switch (verb()) {
            case "get" -> get(name, state.get(StateType.REGISTER, name).values());
            case "set" -> {
                state.set(name, value, timeToLive);
                yield done("Set register '" + name + "'");
            }
            default -> clear(state, StateType.REGISTER);
        };
    }

    private int get(String name, List<byte[]> values) throws IOException {
        if (json) {
            List<Object> list = new ArrayList<>();
            values.forEach(each -> list.add(value(each)));
            out.println(GoJson.show(object("register", name, "values", list)));
            return values.isEmpty() ? 1 : 0;
        }
        if (values.isEmpty()) {
            return missing("Register '" + name + "' is empty");
        }
        if (values.size() == 1) {
            showValue(values.get(0));
            return 0;
        }
        values.forEach(each -> out.println(cell(each)));
        err.println("Note: " + values.size() + " values were set concurrently");
        return 0;
    }
}
