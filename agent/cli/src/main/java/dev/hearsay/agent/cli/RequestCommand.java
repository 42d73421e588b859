package dev.hearsay.agent.cli;

import dev.hearsay.agent.cli.args.FlagValues;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.args.Verb;
import dev.hearsay.agent.cli.command.ValueCommand;
import dev.hearsay.agent.cli.output.ValueText;
import dev.hearsay.agent.lean.GoJson;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.api.message.Request;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hearsay request}. */
@Command(
        name = "request",
        sortOptions = false,
        customSynopsis = "hearsay request [options] MEMBER NAME [BYTES]",
        description = {
            "",
            "Sends a request of up to 16 MiB to one member, and prints the reply. Applications handle a NAME with "
                    + "Cluster.onRequest. Every Hearsay member answers hearsay.echo with the payload.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  hearsay request web-1 hearsay.echo hello",
            "  hearsay request -file=- -raw web-1 thumbnail < photo.png > small.png",
            "",
            "Exits with 1 if no reply comes, and says why."
        })
final class RequestCommand extends ValueCommand {
    private static final Verb UNNAMED = Verb.of("", "MEMBER NAME [BYTES]", "sending the request");

    @Option(names = "-raw", order = 13, description = "Prints the reply byte for byte, without a newline.")
    private boolean rawFlag;

    @Option(
            names = "-timeout",
            order = 14,
            paramLabel = "TIME",
            description = "How long to wait, at most 2m. Default: 10s.")
    private String timeoutFlag = "";

    @Parameters(
            arity = "0..*",
            hideParamSyntax = true,
            paramLabel = "MEMBER NAME [BYTES]",
            description = "The member, the handler's name, and the payload.")
    private final List<String> words = new ArrayList<>();

    private byte[] payload = {};
    private Duration timeout = Duration.ZERO;

    RequestCommand(PrintStream out, PrintStream err) {
        super("request", List.of(UNNAMED), out, err);
    }

    @Override
    protected int maxValueBytes() {
        return Request.MAX_BYTES;
    }

    @Override
    protected void check() throws UsageException {
        choose(Stream.concat(Stream.of(UNNAMED.name()), words.stream()).toList());
        if (valueByFlag() && args().size() > 2) {
            throw new UsageException("give the payload either as BYTES or with -file");
        }
        checkRaw(rawFlag);
        timeout = timeoutFlag.isEmpty() ? Duration.ZERO : FlagValues.duration("-timeout", timeoutFlag);
        payload = value(2);
    }

    @Override
    protected int run(RpcClient agent) throws IOException, RpcException {
        byte[] reply = agent.messages().request(arg(0), arg(1), payload, timeout);
        if (json) {
            Map<String, Object> fields = new LinkedHashMap<>(Map.of("member", arg(0)));
            ValueText.put(fields, "payload", reply, base64Flag);
            out.println(GoJson.show(fields));
        } else if (rawFlag) {
            out.writeBytes(reply);
        } else {
            showValue(reply);
        }
        return 0;
    }
}
