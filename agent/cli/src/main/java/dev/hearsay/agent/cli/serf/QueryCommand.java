package dev.hearsay.agent.cli.serf;

import static dev.hearsay.agent.lean.GoJson.object;

import dev.hearsay.agent.PlainText;
import dev.hearsay.agent.cli.args.FlagValues;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.command.FormattedCommand;
import dev.hearsay.agent.lean.GoJson;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.agent.rpc.RpcMap;
import dev.hearsay.api.QueryRequest;
import dev.hearsay.core.Bytes;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hearsay query}. */
@Command(
        name = "query",
        sortOptions = false,
        customSynopsis = "hearsay query [options] name [payload]",
        description = {
            "",
            "Sends a query to the members, and prints their answers as they arrive. Each member with a matching event handler answers once. The command ends when all have answered, or at the timeout. Flags go before the name.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  hearsay query load",
            "  hearsay query -tag role=web -timeout=5s uptime",
            "  hearsay query -node=web-1 -node=web-2 -format=json tail /var/log/syslog"
        })
public final class QueryCommand extends FormattedCommand {
    @Option(names = "-node", order = 11, paramLabel = "NAME", description = "Asks only this member. May be repeated.")
    private final List<String> nodeFlag = new ArrayList<>();

    @Option(
            names = "-tag",
            order = 12,
            paramLabel = "KEY=REGEXP",
            description =
                    "Asks only members whose tag KEY contains a match of the expression. May be repeated: all must match.")
    private final List<String> tagFlag = new ArrayList<>();

    @Option(
            names = "-timeout",
            order = 13,
            paramLabel = "TIME",
            description =
                    "How long to wait for answers, such as 5s. Default: a few seconds, depending on the cluster's size.")
    private String timeoutFlag = "0";

    @Option(
            names = "-no-ack",
            order = 14,
            description = "Members only answer the query, without acknowledging it first.")
    private boolean noAckFlag;

    @Option(
            names = "-relay-factor",
            order = 15,
            paramLabel = "N",
            description =
                    "Sends each answer also through this many other members, in case a path is broken. Default: 0.")
    private String relayFactorFlag = "0";

    @Parameters(
            arity = "0..*",
            hideParamSyntax = true,
            paramLabel = "name [payload]",
            description = "The query's name and payload.")
    private final List<String> words = new ArrayList<>();

    private QueryRequest request = QueryRequest.named("");

    public QueryCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    public boolean takesPayload() {
        return true;
    }

    @Override
    protected void check() throws UsageException {
        FlagValues.nameAndPayload("query", words);
        super.check();
        request = new QueryRequest(
                words.get(0),
                Bytes.of((words.size() > 1 ? words.get(1) : "").getBytes(StandardCharsets.UTF_8)),
                nodeFlag,
                new TreeMap<>(FlagValues.pairs("-tag", tagFlag)),
                !noAckFlag,
                FlagValues.durationOrZero("-timeout", timeoutFlag),
                FlagValues.number("-relay-factor", relayFactorFlag, 0, QueryRequest.MAX_RELAYS));
    }

    @Override
    protected String doing() {
        return "sending query";
    }

    @Override
    protected int run(RpcClient agent) throws IOException, RpcException {
        agent.query(request);
        return json ? asJson(agent) : asText(agent);
    }

    private int asText(RpcClient agent) throws IOException, RpcException {
        out.println("Query '" + PlainText.line(request.name()) + "' dispatched");
        int acks = 0;
        int answers = 0;
        for (RpcMap item = agent.nextAnswer(); item != null; item = agent.nextAnswer()) {
            if (item.text("Type").equals("ack")) {
                acks++;
                out.println("Ack from '" + PlainText.line(item.text("From")) + "'");
            } else {
                answers++;
                out.print("Response from '" + PlainText.line(item.text("From")) + "': ");
                // The bytes as they are: they need not be text.
                byte[] payload = item.bytes("Payload");
                boolean line = payload.length > 0 && payload[payload.length - 1] == '\n';
                out.write(payload, 0, payload.length - (line ? 1 : 0));
                out.println();
            }
        }
        if (request.ack()) {
            out.println("Total Acks: " + acks);
        }
        out.println("Total Responses: " + answers);
        return 0;
    }

    private int asJson(RpcClient agent) throws IOException, RpcException {
        List<String> acks = new ArrayList<>();
        Map<String, Object> answers = new TreeMap<>();
        for (RpcMap item = agent.nextAnswer(); item != null; item = agent.nextAnswer()) {
            if (item.text("Type").equals("ack")) {
                acks.add(item.text("From"));
            } else {
                answers.put(item.text("From"), item.text("Payload"));
            }
        }
        // Serf prints null, not an empty list; scripts know it.
        out.println(GoJson.show(object("Acks", acks.isEmpty() ? GoJson.NULL : acks, "Responses", answers)));
        return 0;
    }
}
