package dev.hearsay.api;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.internal.Require;
import dev.hearsay.core.Bytes;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A question to the members (Serf's query). Immutable: the {@code with...} methods return a changed copy.
 *
 * @param name what is asked, such as {@code load}; must not begin with {@code _serf_}
 * @param payload the details of the question; may be empty
 * @param nodes the names of the members that shall answer; empty for all
 * @param tags which members shall answer, by tag: all expressions (RE2) must be found in the values of their tags; a
 *     missing tag counts as empty
 * @param ack whether each member confirms at once that it has received the query
 * @param timeout how long to wait for answers; zero for the default: 16 gossip intervals times the number of decimal
 *     digits in the number of members, 3.2 s for nine members on a LAN
 * @param relayFactor through how many other members each answer is sent a second time, in case the direct way back is
 *     broken: 0 to 255
 */
public record QueryRequest(
        String name,
        Bytes payload,
        List<String> nodes,
        SortedMap<String, String> tags,
        boolean ack,
        Duration timeout,
        int relayFactor) {
    /** The greatest number of relays. */
    public static final int MAX_RELAYS = 255;

    /** Checks and copies the values. */
    public QueryRequest {
        requireNonNull(name, "name is null");
        requireNonNull(payload, "payload is null");
        requireNonNull(nodes, "nodes is null").forEach(node -> requireNonNull(node, "one of the nodes is null"));
        requireNonNull(tags, "tags is null");
        requireNonNull(timeout, "timeout is null");
        nodes = List.copyOf(nodes);
        tags = Collections.unmodifiableSortedMap(new TreeMap<>(tags));
        if (timeout.isNegative()) {
            throw new IllegalArgumentException("timeout is " + timeout + ": must be zero or more");
        }
        Require.range("relayFactor", relayFactor, 0, MAX_RELAYS);
    }

    /** Returns a question to all members, without a payload or acks. */
    public static QueryRequest named(String name) {
        return new QueryRequest(name, Bytes.EMPTY, List.of(), new TreeMap<>(), false, Duration.ZERO, 0);
    }

    /** Returns a copy with this payload. */
    public QueryRequest withPayload(byte[] content) {
        return new QueryRequest(
                name, Bytes.of(requireNonNull(content, "content is null")), nodes, tags, ack, timeout, relayFactor);
    }

    /** Returns a copy whose payload a codec encodes. */
    public <T> QueryRequest withPayload(Codec<T> codec, T content) {
        return withPayload(requireNonNull(codec, "codec is null").encode(requireNonNull(content, "content is null")));
    }

    /** Returns a copy that asks only these members. */
    public QueryRequest withNodes(String... names) {
        return new QueryRequest(
                name, payload, Arrays.asList(requireNonNull(names, "names is null")), tags, ack, timeout, relayFactor);
    }

    /** Returns a copy that asks only members whose tag matches the expression. */
    public QueryRequest withTag(String tag, String expression) {
        SortedMap<String, String> all = new TreeMap<>(tags);
        all.put(requireNonNull(tag, "tag is null"), requireNonNull(expression, "expression is null"));
        return new QueryRequest(name, payload, nodes, all, ack, timeout, relayFactor);
    }

    /** Returns a copy that asks for acks. */
    public QueryRequest withAcks() {
        return new QueryRequest(name, payload, nodes, tags, true, timeout, relayFactor);
    }

    /** Returns a copy with this timeout; zero for the default. */
    public QueryRequest withTimeout(Duration limit) {
        return new QueryRequest(name, payload, nodes, tags, ack, requireNonNull(limit, "limit is null"), relayFactor);
    }

    /** Returns a copy whose answers also come through this number of other members. */
    public QueryRequest withRelays(int factor) {
        return new QueryRequest(name, payload, nodes, tags, ack, timeout, factor);
    }
}
