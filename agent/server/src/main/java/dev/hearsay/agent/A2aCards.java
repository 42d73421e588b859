package dev.hearsay.agent;

import static dev.hearsay.agent.lean.GoJson.object;
import static dev.hearsay.agent.lean.JsonValues.fields;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.HearsayException;
import dev.hearsay.agent.lean.JsonValues;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.StateView;
import dev.hearsay.node.file.FileErrors;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The agent cards of the A2A protocol. A member publishes its card as a fact, so the card is gone when the member is. */
public final class A2aCards {
    private static final Logger LOG = LoggerFactory.getLogger(A2aCards.class);
    private static final String FACT = "hearsay.a2a-card";
    private static final int MAX_BYTES = 64 * 1024;

    private A2aCards() {}

    /**
     * Reads and checks a card, and returns it as compact JSON in UTF-8.
     *
     * @throws IOException with one line that says what is wrong, without the file's name
     */
    public static byte[] read(Path file) throws IOException {
        if (!Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()) {
            throw new IOException("it is not a file");
        }
        if (Files.size(file) > MAX_BYTES) {
            throw new IOException("a card may have at most " + MAX_BYTES + " bytes");
        }
        return JsonValues.write(parse(Files.readAllBytes(file)));
    }

    private static Map<?, ?> parse(byte[] json) throws IOException {
        Map<?, ?> card;
        try {
            card = fields(JsonValues.read(json));
        } catch (IllegalArgumentException e) {
            throw new IOException("it is not JSON: " + e.getMessage(), e);
        }
        // Cards of A2A 0.3 have a url instead.
        boolean reachable = (card.get("supportedInterfaces") instanceof List<?> list && !list.isEmpty())
                || card.get("url") instanceof String;
        if (!(card.get("name") instanceof String) || !reachable) {
            throw new IOException("an agent card needs \"name\" and \"supportedInterfaces\"");
        }
        return card;
    }

    static void publish(Cluster cluster, Path file) {
        try {
            cluster.state().fact(FACT, read(file)).join();
        } catch (CompletionException | IOException e) {
            String cause = e instanceof IOException io
                    ? FileErrors.reason(io)
                    : Causes.unwrap(e).getMessage();
            throw new HearsayException("cannot publish the A2A card " + file + ": " + cause, e);
        }
    }

    /** Returns the live members' cards as an AI Catalog, ordered by member. */
    public static Map<String, Object> catalog(Cluster cluster) {
        StateView view = cluster.state().snapshot();
        List<Object> entries = new ArrayList<>();
        for (ClusterMember member : cluster.members()) {
            boolean serves = member.status().live() && member.status() != ClusterMember.Status.LEAVING;
            byte[] json = serves ? view.facts(member.name()).get(FACT) : null;
            try {
                if (json != null) {
                    entries.add(entry(member.name(), parse(json)));
                }
            } catch (IOException e) {
                LOG.warn("The A2A card of '{}' is left out of the catalog: {}", member.name(), e.getMessage());
            }
        }
        return object("specVersion", "1.0", "entries", entries);
    }

    private static Map<String, Object> entry(String member, Map<?, ?> card) {
        return object(
                "identifier",
                "urn:air:hearsay:member:" + URLEncoder.encode(member, UTF_8).replace("+", "%20"),
                "displayName",
                card.get("name"),
                "type",
                "application/a2a-agent-card+json",
                "description",
                card.get("description") instanceof String text ? text : null,
                "data",
                card);
    }
}
