package dev.hearsay.agent.cli.data;

import static dev.hearsay.agent.lean.GoJson.object;

import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.args.Verb;
import dev.hearsay.agent.cli.command.SharedCommand;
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

/** {@code hearsay counter}. */
@Command(
        name = "counter",
        sortOptions = false,
        customSynopsis = {
            "hearsay counter get [options] NAME",
            "   or: hearsay counter add [options] NAME [AMOUNT]",
            "   or: hearsay counter clear [options] NAME"
        },
        description = {
            "",
            "Reads and changes counters that all members share. Concurrent additions all count. clear deletes a counter, but a member that adds at the same time keeps its whole count.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  hearsay counter add deploys",
            "  hearsay counter add credit -5",
            "  hearsay counter get credit"
        })
public final class CounterCommand extends SharedCommand {
    private static final List<Verb> VERBS = List.of(
            Verb.of("get", "NAME", "reading counter"),
            Verb.of("add", "NAME [AMOUNT]", "writing counter"),
            Verb.of("clear", "NAME", "writing counter"));

    @Option(
            names = "-ttl",
            paramLabel = "TIME",
            description =
                    "With add: all that this agent has added expires this long after its last addition, such as 48h. An addition without -ttl ends the expiry.")
    private String ttlFlag = "";

    @Option(names = "-confirm", paramLabel = "N|all", description = ConfirmFlags.MEMBERS_HELP)
    private @Nullable String confirmFlag;

    @Option(names = "-confirm-timeout", paramLabel = "TIME", description = ConfirmFlags.TIMEOUT_HELP)
    private @Nullable String confirmTimeoutFlag;

    @Parameters(
            arity = "0..*",
            hideParamSyntax = true,
            paramLabel = "get|add|clear",
            description = "What to do. AMOUNT is a whole number, 1 by default. A negative one subtracts.")
    private final List<String> words = new ArrayList<>();

    private Confirm confirm = Confirm.AUTO;
    private long amount = 1;
    private Duration timeToLive = Duration.ZERO;

    public CounterCommand(PrintStream out, PrintStream err) {
        super("counter", VERBS, out, err);
    }

    @Override
    protected void check() throws UsageException {
        choose(words);
        only("-confirm", confirmFlag != null, "add", "clear");
        confirm = ConfirmFlags.read(confirmFlag, confirmTimeoutFlag);
        only("-ttl", !ttlFlag.isEmpty(), "add");
        timeToLive = timeToLive(ttlFlag);
        String text = arg(1);
        if (!text.isEmpty()) {
            try {
                amount = Long.parseLong(text);
            } catch (NumberFormatException e) {
                throw UsageException.invalid(
                        "AMOUNT", text, "must be a whole number from " + Long.MIN_VALUE + " to " + Long.MAX_VALUE);
            }
        }
    }

    @Override
    protected int run(RpcClient agent) throws IOException, RpcException {
        StateClient state = agent.state().with(confirm);
        if (verb().equals("clear")) {
            return clear(state, StateType.COUNTER);
        }
        String name = arg(0);
        long value = verb().equals("add")
                ? state.count(name, amount, timeToLive).number()
                : state.get(StateType.COUNTER, name).number();
        if (json) {
            out.println(GoJson.show(object("counter", name, "value", value)));
        } else {
            out.println(value);
        }
        return 0;
    }
}
