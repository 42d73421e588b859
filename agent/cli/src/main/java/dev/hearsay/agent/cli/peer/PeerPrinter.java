package dev.hearsay.agent.cli.peer;

import static dev.hearsay.agent.lean.GoJson.object;
import static java.util.Objects.requireNonNullElse;

import dev.hearsay.agent.cli.output.Columns;
import dev.hearsay.agent.cli.output.StandardOutput;
import dev.hearsay.agent.cli.output.ValueText;
import dev.hearsay.agent.lean.GoJson;
import dev.hearsay.gossipsub.Explanation;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.Peer;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.PeerInfo;
import dev.hearsay.gossipsub.PeerMessage;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Prints the results of {@code hearsay peer}, as text or JSON. What strangers have written is escaped. */
record PeerPrinter(PrintStream out, PrintStream err, boolean json) {
    /** Runs the action once the reader of the output has gone. */
    void whenUnread(Runnable action) {
        if (out instanceof StandardOutput standard) {
            standard.whenUnread(action);
        }
    }

    void note(String line) {
        err.println(line);
    }

    void id(PeerId id) {
        out.println(json ? GoJson.show(Map.of("id", id)) : id);
    }

    void addresses(Peer peer) {
        if (json) {
            out.println(GoJson.line(object("id", peer.id(), "addresses", peer.addresses())));
        } else {
            peer.addresses().forEach(out::println);
        }
    }

    /** Returns whether the output still works. */
    boolean message(PeerMessage message) {
        if (json) {
            Map<String, Object> fields = object("topic", message.topic(), "id", message.id());
            message.author().ifPresent(author -> fields.put("author", author));
            // As text, because JavaScript would round it.
            message.sequence().ifPresent(sequence -> fields.put("sequence", Long.toUnsignedString(sequence)));
            fields.put("forwarder", message.forwarder());
            ValueText.put(fields, "payload", message.data(), false);
            out.println(GoJson.line(fields));
        } else {
            out.println(ValueText.cell(message.data(), false));
        }
        return !out.checkError();
    }

    void published(String topic, MessageId id) {
        out.println(
                json ? GoJson.show(object("topic", topic, "id", id)) : "Published to '" + ValueText.cell(topic) + "'");
    }

    /** A round trip of zero means that the peer answers no ping. */
    void inspected(PeerInfo peer, Duration roundTrip) {
        double millis = Math.round(roundTrip.toNanos() / 1000.0) / 1000.0;
        if (json) {
            out.println(GoJson.show(object(
                    "id", peer.id(),
                    "agent", peer.agent(),
                    "round_trip_ms", roundTrip.isZero() ? GoJson.NULL : millis,
                    "addresses", peer.listenAddresses(),
                    "protocols", peer.protocols(),
                    "topics", peer.topics())));
            return;
        }
        List<List<String>> rows = new ArrayList<>();
        rows(rows, "id", List.of(peer.id()));
        rows(rows, "agent", peer.agent().isEmpty() ? List.of() : List.of(peer.agent()));
        rows(
                rows,
                "round trip",
                roundTrip.isZero() ? List.of() : List.of(String.format(Locale.ROOT, "%.1f ms", millis)));
        rows(rows, "addresses", peer.listenAddresses());
        rows(rows, "protocols", peer.protocols());
        rows(rows, "topics", peer.topics());
        out.println(Columns.align(rows));
    }

    /** Returns what of an explanation is worth printing again when it changes: not the scores, which always do. */
    static Object news(Explanation explanation) {
        return List.of(
                explanation.standing(),
                explanation.decisions().stream()
                        .map(each -> each.action() + " " + each.topic() + " " + each.reason())
                        .toList());
    }

    void explanation(Explanation explanation) {
        if (json) {
            err.println(GoJson.line(object(
                    "peer", explanation.peer(),
                    "score", explanation.score(),
                    "standing", word(explanation.standing()),
                    "terms", explanation.terms().stream().map(PeerPrinter::term).toList(),
                    "decisions",
                            explanation.decisions().stream()
                                    .map(PeerPrinter::decision)
                                    .toList())));
            return;
        }
        err.println(ValueText.cell(String.format(
                Locale.ROOT, "%s is %s (score %.1f)", explanation.peer(), explanation.summary(), explanation.score())));
        explanation.terms().forEach(term -> err.println("  " + ValueText.cell(term.toString())));
        explanation.decisions().forEach(decision -> err.println("  " + ValueText.cell(decision.toString())));
    }

    private static Map<String, Object> term(Explanation.Term term) {
        return object(
                "term", term.kind().label(),
                "topic", requireNonNullElse(term.topic(), GoJson.NULL),
                "points", term.points(),
                "detail", term.detail());
    }

    private static Map<String, Object> decision(Explanation.Decision decision) {
        return object(
                "action", word(decision.action()),
                "topic", requireNonNullElse(decision.topic(), GoJson.NULL),
                "ago_ms", decision.ago().toMillis(),
                "reason", decision.reason());
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static void rows(List<List<String>> rows, String label, List<?> values) {
        rows.add(List.of(label, values.isEmpty() ? "-" : values.get(0).toString()));
        values.stream().skip(1).forEach(value -> rows.add(List.of("", value.toString())));
    }
}
