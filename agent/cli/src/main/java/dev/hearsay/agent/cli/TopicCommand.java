package dev.hearsay.agent.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.agent.cli.args.FlagValues;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.args.Verb;
import dev.hearsay.agent.cli.command.ValueCommand;
import dev.hearsay.agent.cli.output.StreamPrinter;
import dev.hearsay.agent.cli.output.ValueText;
import dev.hearsay.agent.lean.GoJson;
import dev.hearsay.agent.rpc.MessageClient;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.agent.rpc.RpcMap;
import dev.hearsay.api.topic.Topic;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.reader.UnicodeReader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hearsay topic}. */
@Command(
        name = "topic",
        sortOptions = false,
        customSynopsis = {
            "hearsay topic [follow] [options] NAME",
            "   or: hearsay topic publish [options] NAME MESSAGE|-file=FILE|-lines",
            "   or: hearsay topic subscribers [options] NAME"
        },
        description = {
            "",
            "Follows a topic, or publishes messages of up to 1 MiB to it. follow prints a line for each message, in its "
                    + "publisher's order, and warns of missed ones. publish returns when another member has the message, or "
                    + "no other subscribes.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  hearsay topic prices -last=10",
            "  hearsay topic publish prices 'EUR 1.09'",
            "  tail -f app.log | hearsay topic publish logs -lines",
            "  hearsay topic model -count=1 -raw > model.bin"
        })
final class TopicCommand extends ValueCommand {
    private static final List<Verb> VERBS = List.of(
            Verb.of("follow", "NAME", "following the topic"),
            Verb.of("publish", "NAME MESSAGE", "publishing"),
            Verb.of("subscribers", "NAME", "listing subscribers"));

    @Option(
            names = "-lines",
            order = 13,
            description = "With publish: each non-empty line of standard input is a message.")
    private boolean linesFlag;

    @Option(
            names = "-last",
            order = 14,
            paramLabel = "N",
            description = "With follow: starts with each publisher's last N messages, at most 100.")
    private String lastFlag = "";

    @Option(names = "-count", order = 15, paramLabel = "N", description = "With follow: exits after N messages.")
    private String countFlag = "";

    @Option(names = "-raw", order = 16, description = "With follow: prints messages byte for byte, without newlines.")
    private boolean rawFlag;

    @Parameters(
            arity = "0..*",
            hideParamSyntax = true,
            paramLabel = "follow|publish|subscribers",
            description = "What to do. Default: follow.")
    private final List<String> words = new ArrayList<>();

    private byte[] payload = {};
    private int last;
    private long remaining;

    TopicCommand(PrintStream out, PrintStream err) {
        super("topic", VERBS, out, err);
    }

    @Override
    protected boolean valueByFlag() {
        return linesFlag || super.valueByFlag();
    }

    @Override
    protected int maxValueBytes() {
        return Topic.MAX_BYTES;
    }

    @Override
    protected void check() throws UsageException {
        choose(words, words.size() == 1 ? "follow" : null);
        fileOnly("publish");
        only("-lines", linesFlag, "publish");
        only("-base64", base64Flag, "follow", "publish");
        only("-last", !lastFlag.isEmpty(), "follow");
        only("-count", !countFlag.isEmpty(), "follow");
        only("-raw", rawFlag, "follow");
        checkRaw(rawFlag);
        if (linesFlag && (super.valueByFlag() || base64Flag)) {
            throw new UsageException("-lines reads text from standard input, and excludes -file and -base64");
        }
        last = lastFlag.isEmpty() ? 0 : FlagValues.number("-last", lastFlag, 0, Topic.MAX_HISTORY);
        remaining = countFlag.isEmpty() ? Long.MAX_VALUE : FlagValues.number("-count", countFlag, 1, Integer.MAX_VALUE);
        payload = value(1);
    }

    @Override
    protected int run(RpcClient agent) throws IOException, RpcException {
        MessageClient messages = agent.messages();
        if (verb().equals("follow")) {
            messages.follow(arg(0), last);
            return new StreamPrinter(out, err)
                    .runWhile(agent, this::show, "The agent ended the subscription: it has exited or crashed.");
        }
        if (verb().equals("publish")) {
            publish(messages);
        } else if (json) {
            out.println(GoJson.show(Map.of("subscribers", messages.subscribers(arg(0)))));
        } else {
            messages.subscribers(arg(0)).forEach(member -> out.println(ValueText.cell(member)));
        }
        return 0;
    }

    private void publish(MessageClient messages) throws IOException, RpcException {
        long count = 1;
        if (linesFlag) {
            count = publishLines(messages);
        } else {
            messages.publish(arg(0), payload);
        }
        long subscribers = messages.subscribers(arg(0)).size();
        out.println(
                json
                        ? GoJson.show(new TreeMap<>(Map.of("published", count, "subscribers", subscribers)))
                        : "Published " + count + (count == 1 ? " message" : " messages") + " to " + subscribers
                                + (subscribers == 1 ? " member" : " members"));
    }

    private long publishLines(MessageClient messages) throws IOException, RpcException {
        long count = 0;
        long number = 1;
        try {
            Reader in = new BufferedReader(new UnicodeReader(System.in));
            for (byte[] line = readLine(in); line != null; number++, line = readLine(in)) {
                if (line.length > Topic.MAX_BYTES) {
                    throw new IOException(
                            "line " + number + " of standard input has more than " + Topic.MAX_BYTES + " bytes");
                }
                if (new String(line, UTF_8).indexOf('\0') >= 0) {
                    throw new IOException(
                            "line " + number + " of standard input has a NUL character, as in UTF-16 without a"
                                    + " byte-order mark. Send UTF-8, or use -file=- for bytes");
                }
                if (line.length > 0) {
                    messages.publish(arg(0), line);
                    count++;
                }
            }
        } catch (CharacterCodingException e) {
            throw new IOException(
                    "standard input is not UTF-8 or UTF-16, in line " + number + " or later. Use -file=- for bytes", e);
        }
        return count;
    }

    /** Returns null at the end. Stops early in a line that is too long. */
    private static byte @Nullable [] readLine(Reader in) throws IOException {
        int c = in.read();
        if (c < 0) {
            return null;
        }
        StringBuilder line = new StringBuilder();
        for (; c >= 0 && c != '\n' && line.length() <= Topic.MAX_BYTES + 1; c = in.read()) {
            line.append((char) c);
        }
        boolean crlf = !line.isEmpty() && line.charAt(line.length() - 1) == '\r';
        return line.substring(0, line.length() - (crlf ? 1 : 0)).getBytes(UTF_8);
    }

    /** Returns whether more is wanted. */
    private boolean show(RpcMap item) {
        boolean gap = item.has("Missed");
        long missed = item.number("Missed");
        if (json) {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("publisher", item.text("Publisher"));
            fields.put("session", item.number("Session"));
            fields.put("sequence", item.number("Sequence"));
            if (gap) {
                fields.put("missed", missed);
            } else {
                ValueText.put(fields, "payload", item.bytes("Payload"), base64Flag);
            }
            out.println(GoJson.line(fields));
        } else if (gap) {
            String loss = missed == 0 ? "may have missed the last" : "missed " + missed;
            err.println("Warning: " + loss + " of the messages from '" + ValueText.cell(item.text("Publisher")) + "'");
        } else if (rawFlag) {
            out.writeBytes(item.bytes("Payload"));
        } else {
            out.println(cell(item.bytes("Payload")));
        }
        return gap || --remaining > 0;
    }
}
