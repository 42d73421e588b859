package dev.hearsay.agent.cli.serf;

import dev.hearsay.agent.PlainText;
import dev.hearsay.agent.cli.args.FlagValues;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.command.ClientCommand;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hearsay event}. */
@Command(
        name = "event",
        sortOptions = false,
        customSynopsis = "hearsay event [options] name [payload]",
        description = {
            "",
            "Sends an event to all members. Each receives it once and runs its matching event handlers. By default, an event has at most 512 bytes, of which its encoding takes 30 to 40. Flags go before the name.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  hearsay event restart",
            "  hearsay event deploy v1.2.3",
            "  hearsay event -coalesce=false lock-released database"
        })
public final class EventCommand extends ClientCommand {
    @Option(
            names = "-coalesce",
            arity = "0..1",
            fallbackValue = "true",
            paramLabel = "true|false",
            description = "Whether handlers see only the last of a burst of events with this name. Default: true.")
    private String coalesce = "true";

    @Parameters(
            arity = "0..*",
            hideParamSyntax = true,
            paramLabel = "name [payload]",
            description = "The event's name and payload.")
    private final List<String> words = new ArrayList<>();

    private boolean coalesced;

    public EventCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    public boolean takesPayload() {
        return true;
    }

    @Override
    protected void check() throws UsageException {
        FlagValues.nameAndPayload("event", words);
        coalesced = FlagValues.bool("-coalesce", coalesce);
    }

    @Override
    protected String doing() {
        return "sending event";
    }

    @Override
    protected int run(RpcClient agent) throws IOException, RpcException {
        String payload = words.size() > 1 ? words.get(1) : "";
        agent.event(words.get(0), payload.getBytes(StandardCharsets.UTF_8), coalesced);
        out.println("Event '" + PlainText.line(words.get(0)) + "' dispatched! Coalescing enabled: " + coalesced);
        return 0;
    }
}
