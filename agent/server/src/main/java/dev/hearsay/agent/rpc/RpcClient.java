package dev.hearsay.agent.rpc;

import static dev.hearsay.agent.rpc.RpcEncoder.map;

import dev.hearsay.agent.PlainText;
import dev.hearsay.api.QueryRequest;
import dev.hearsay.core.coordinate.Coordinate;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client of a running agent, Hearsay's or Serf's, with one request at a time. Some calls limit what may follow:
 *
 * <ul>
 *   <li>after {@link #stream} or {@link #monitor}: only these, {@link #respond} and {@link #next}
 *   <li>after {@link StateClient#watch}: only {@link #next}
 *   <li>after {@link #query}: only {@link #nextAnswer}
 *   <li>after an exception: only {@link #close}
 * </ul>
 *
 * <p>Not thread-safe, except that {@link #close} may be called from another thread.
 */
public final class RpcClient implements AutoCloseable {
    /** How long to wait for a connection, and for each answer until the agent has let us in. */
    public static final int CONNECT_MILLIS = 10_000;
    /** Longest reply accepted: the members of a cluster of a few hundred thousand. */
    private static final long MAX_REPLY_BYTES = 256L << 20;

    private final Socket socket;
    private final RpcDecoder decoder;
    private final Deque<RpcMap> early = new ArrayDeque<>();
    private String joining = "";
    private long seq = 1;
    private @Nullable PrintStream warnings;
    private boolean hasWarned;

    private RpcClient(Socket socket) throws IOException {
        this.socket = socket;
        this.decoder = new RpcDecoder(socket.getInputStream(), MAX_REPLY_BYTES);
    }

    /**
     * Connects, shakes hands and authenticates.
     *
     * @param authKey the agent's token; empty for none
     * @throws IOException if nobody answers there
     * @throws RpcException if the agent refuses us
     */
    public static RpcClient connect(InetSocketAddress at, String authKey) throws IOException, RpcException {
        return connect(new Socket(), at, authKey, CONNECT_MILLIS);
    }

    static RpcClient connect(Socket socket, InetSocketAddress at, String authKey, int millis)
            throws IOException, RpcException {
        try {
            socket.connect(at, millis);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(millis);
            RpcClient client = new RpcClient(socket);
            client.call(RpcCommand.HANDSHAKE, map("Version", RpcSession.VERSION));
            if (!authKey.isEmpty()) {
                client.call(RpcCommand.AUTH, map("AuthKey", authKey));
            }
            // What is asked from now on may take long.
            socket.setSoTimeout(0);
            return client;
        } catch (IOException | RpcException e) {
            socket.close();
            throw e;
        }
    }

    /** Presents a token, and returns whether the agent lets us in. An agent without tokens accepts the empty one. */
    public boolean authenticate(String token) throws IOException {
        return answer(send(RpcCommand.AUTH, map("AuthKey", token)))
                .text("Error")
                .isEmpty();
    }

    /**
     * Returns the members that match, in the agent's order. Expressions are anchored; an empty one matches everything.
     *
     * @param tags expressions by tag
     */
    public List<RpcMember> members(String name, String status, Map<String, String> tags)
            throws IOException, RpcException {
        List<RpcMember> all = new ArrayList<>();
        eachMember(name, status, tags, false, all::add);
        return all;
    }

    /**
     * Hands out the {@link #members} as they arrive.
     *
     * @param brief whether only name, address, status and tags are needed. Serf's agents send everything anyway
     */
    public void eachMember(
            String name, String status, Map<String, String> tags, boolean brief, Consumer<RpcMember> each)
            throws IOException, RpcException {
        Map<String, @Nullable Object> request = brief
                ? map("Brief", true, "Name", name, "Status", status, "Tags", tags)
                : map("Name", name, "Status", status, "Tags", tags);
        joining = list(RpcCommand.MEMBERS_FILTERED, request, member -> each.accept(RpcMember.read(member)))
                .text("Joining");
    }

    /** Sends a request, hands out the elements of the reply's list as they arrive, and returns its other fields. */
    RpcMap list(RpcCommand command, Map<String, @Nullable Object> body, Consumer<RpcMap> each)
            throws IOException, RpcException {
        refuseError(answer(send(command, body)));
        RpcMap rest = decoder.nextStreamed(each);
        return rest == null ? required() : rest;
    }

    /** Returns why the last list of members may have been incomplete; empty if the agent had joined. */
    public String joining() {
        return joining;
    }

    /**
     * Makes the agent join through the addresses, and returns how many answered. Hearsay's agent does not count itself,
     * but Serf's does.
     */
    public int join(Collection<String> addresses, boolean replay) throws IOException, RpcException {
        return (int) call(RpcCommand.JOIN, map("Existing", addresses, "Replay", replay))
                .number("Num");
    }

    /** Makes the agent leave and exit, and returns when it has left. */
    public void leave() throws IOException, RpcException {
        call(RpcCommand.LEAVE, map());
    }

    /** Marks a failed member as left, or forgets it with {@code prune}. Returns whether the agent says that it knew the member. */
    public boolean forceLeave(String name, boolean prune) throws IOException, RpcException {
        RpcMap header = answer(send(RpcCommand.FORCE_LEAVE, map("Node", name, "Prune", prune)));
        refuseError(header);
        return header.flag("Known");
    }

    /** Prints the agent's first warning there, such as that it is cut off. */
    public void warnOn(PrintStream err) {
        warnings = err;
    }

    /** Has the agent examine all members, and returns the findings as JSON. */
    public byte[] doctor() throws IOException, RpcException {
        return call(RpcCommand.DOCTOR, map()).bytes("JSON");
    }

    /** Has the agent reload its configuration. Returns which changes need a restart; empty if none does. */
    public String reload() throws IOException, RpcException {
        return call(RpcCommand.RELOAD, map()).text("Unapplied");
    }

    /** Returns the agent's metrics, as maps by section. */
    public RpcMap stats() throws IOException, RpcException {
        return call(RpcCommand.STATS, map());
    }

    /** Changes tags of the agent's member: first takes those away, then sets these. */
    public void tags(Map<String, String> set, Collection<String> delete) throws IOException, RpcException {
        call(RpcCommand.TAGS, map("DeleteTags", delete.isEmpty() ? null : delete, "Tags", set.isEmpty() ? null : set));
    }

    /** Fires a user event. */
    public void event(String name, byte[] payload, boolean coalesce) throws IOException, RpcException {
        call(
                RpcCommand.EVENT,
                map("Coalesce", coalesce, "Name", name, "Payload", payload.length == 0 ? null : payload));
    }

    /** Asks the cluster; returns when the query is on its way. Then read what comes with {@link #nextAnswer}. */
    public void query(QueryRequest query) throws IOException, RpcException {
        call(
                RpcCommand.QUERY,
                map(
                        "FilterNodes", query.nodes().isEmpty() ? null : query.nodes(),
                        "FilterTags", query.tags(),
                        "Name", query.name(),
                        "Payload", RpcEncoder.bytesOrNull(query.payload()),
                        "RelayFactor", query.relayFactor(),
                        "RequestAck", query.ack(),
                        "Timeout", query.timeout().toNanos()));
    }

    /**
     * Waits for a query's next record: a map with {@code Type} ({@code ack} or {@code response}), {@code From} and
     * {@code Payload}. Returns null when the query is over.
     *
     * @throws IOException if the connection ended
     */
    public @Nullable RpcMap nextAnswer() throws IOException, RpcException {
        RpcMap item = next();
        // While a query ends, Serf's agent may send many records without a sender or payload.
        while (item.text("From").isEmpty() && !item.text("Type").equals(RpcQuery.DONE_TYPE)) {
            item = next();
        }
        return item.text("Type").equals(RpcQuery.DONE_TYPE) ? null : item;
    }

    /**
     * Answers a query that a stream of this same connection showed under that {@code ID}. Items of streams that come before the
     * reply are kept for {@link #next}.
     */
    public void respond(long id, byte[] payload) throws IOException, RpcException {
        callBesideStream(RpcCommand.RESPOND, map("ID", id, "Payload", payload.length == 0 ? null : payload));
    }

    /** Makes all members accept the key, which is Base64. */
    public KeyReply installKey(String key) throws IOException, RpcException {
        return keys(RpcCommand.INSTALL_KEY, map("Key", key));
    }

    /** Makes all members encrypt with the key. */
    public KeyReply useKey(String key) throws IOException, RpcException {
        return keys(RpcCommand.USE_KEY, map("Key", key));
    }

    /** Makes all members forget the key. */
    public KeyReply removeKey(String key) throws IOException, RpcException {
        return keys(RpcCommand.REMOVE_KEY, map("Key", key));
    }

    /** Asks all members which keys they have. */
    public KeyReply listKeys() throws IOException, RpcException {
        return keys(RpcCommand.LIST_KEYS, map());
    }

    /** Returns the network coordinate of a member, if the agent has one. */
    public Optional<Coordinate> coordinate(String member) throws IOException, RpcException {
        RpcMap body = call(RpcCommand.GET_COORDINATE, map("Node", member));
        RpcMap at = body.map("Coord");
        return body.flag("Ok")
                ? Optional.of(Coordinate.of(
                        at.decimals("Vec"), at.decimal("Error"), at.decimal("Adjustment"), at.decimal("Height")))
                : Optional.empty();
    }

    /** Asks for the events of a filter, as {@code *}; read them with {@link #next}. */
    public void stream(String filter) throws IOException, RpcException {
        call(RpcCommand.STREAM, map("Type", filter));
    }

    /** Asks for the log lines of a level and above, the remembered ones first; read them with {@link #next}. */
    public void monitor(String level) throws IOException, RpcException {
        // Items of a stream that was asked for before may come first. None is lost: they wait for next().
        callBesideStream(RpcCommand.MONITOR, map("LogLevel", level));
    }

    /**
     * Waits for the next item of a stream or monitor, or the next part of a list.
     *
     * @throws IOException if the connection ended
     */
    public RpcMap next() throws IOException, RpcException {
        if (!early.isEmpty()) {
            return early.removeFirst();
        }
        refuseError(required());
        return required();
    }

    /** Writes the data of a reply that comes in parts to the stream. Returns the last part, which has the totals. */
    RpcMap download(RpcCommand command, Map<String, @Nullable Object> body, OutputStream to)
            throws IOException, RpcException {
        RpcMap part = call(command, body);
        for (; part.flag("More"); part = next()) {
            to.write(part.bytes("Data"));
        }
        return part;
    }

    /** Returns a client for shared state. Serf's agents hang up on its commands. */
    public StateClient state() {
        return new StateClient(this);
    }

    /** Requests to members, and topics; Serf's agents hang up. */
    public MessageClient messages() {
        return new MessageClient(this);
    }

    /** Returns a client for services. Serf's agents hang up on its commands. */
    public ServiceClient services() {
        return new ServiceClient(this);
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            // The connection is of no use any more, whatever the reason.
        }
    }

    /** Runs a command about keys. Unlike other commands, these have a useful body even when they fail. */
    private KeyReply keys(RpcCommand command, Map<String, @Nullable Object> body) throws IOException, RpcException {
        long wanted = send(command, body);
        RpcMap header = answer(wanted);
        showWarning(header);
        String error = header.text("Error");
        if (error.startsWith("Authentication") || error.startsWith("Malformed")) {
            // An error of the session, not of the command: it comes without a body.
            return new KeyReply(error, Map.of(), Map.of(), 0);
        }
        RpcMap reply = required();
        Map<String, Long> counts = new LinkedHashMap<>();
        RpcMap keys = reply.map("Keys");
        keys.names().forEach(key -> counts.put(key, keys.number(key)));
        return new KeyReply(header.text("Error"), reply.map("Messages").asTexts(), counts, reply.number("NumNodes"));
    }

    /** Sends a request and reads the reply: its body, or an empty map. */
    RpcMap call(RpcCommand command, Map<String, @Nullable Object> body) throws IOException, RpcException {
        long wanted = send(command, body);
        RpcMap header = answer(wanted);
        // An error may be followed by a body or not; nothing is read after one, so it does not matter.
        refuseError(header);
        return command.hasReplyBody() ? required() : new RpcMap(Map.of());
    }

    /** Sends a further part of the present request, and reads the next reply. */
    RpcMap proceed(Map<String, @Nullable Object> part) throws IOException, RpcException {
        RpcEncoder.write(socket.getOutputStream(), part, null);
        return next();
    }

    private RpcMap answer(long wanted) throws IOException {
        RpcMap header = required();
        if (header.number("Seq") != wanted && !header.text("Error").startsWith("Malformed")) {
            throw new IOException("reply " + header.number("Seq") + " to request " + wanted);
        }
        return header;
    }

    /** Reads a header; returns whether it answers that request, else it belongs to an item whose body comes next. */
    private boolean acknowledged(long wanted) throws IOException, RpcException {
        RpcMap header = required();
        refuseError(header);
        return header.number("Seq") == wanted;
    }

    synchronized long send(RpcCommand command, Map<String, @Nullable Object> body) throws IOException {
        long number = seq++;
        Map<String, @Nullable Object> header = map("Command", command.wireName(), "Seq", number);
        if (warnings != null && (command.readsCluster() || command == RpcCommand.FORCE_LEAVE)) {
            header.put("Warnings", true);
        }
        RpcEncoder.write(socket.getOutputStream(), header, command.hasRequestBody() ? body : null);
        return number;
    }

    /** Waits for the reply, and keeps the items of a stream that come before it. */
    private void callBesideStream(RpcCommand command, Map<String, @Nullable Object> body)
            throws IOException, RpcException {
        long wanted = send(command, body);
        while (!acknowledged(wanted)) {
            early.add(required());
        }
    }

    private RpcMap required() throws IOException {
        RpcMap map = decoder.next();
        if (map == null) {
            throw new EOFException("the agent closed the connection");
        }
        return map;
    }

    private void showWarning(RpcMap header) {
        if (warnings != null && !hasWarned && header.has("Warning")) {
            warnings.println("Warning: " + PlainText.line(header.text("Warning")));
            hasWarned = true;
        }
    }

    private void refuseError(RpcMap header) throws RpcException {
        showWarning(header);
        if (!header.text("Error").isEmpty()) {
            throw new RpcException(header.text("Error"));
        }
    }
}
