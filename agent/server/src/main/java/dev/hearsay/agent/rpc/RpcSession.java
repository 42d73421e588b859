package dev.hearsay.agent.rpc;

import static dev.hearsay.agent.rpc.RpcEncoder.map;

import dev.hearsay.agent.access.AuditLog;
import dev.hearsay.agent.access.Token;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.node.feature.NoDataYet;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's connection: it reads, runs and answers requests until the client goes, sends malformed data or breaks
 * the order (handshake first, then authentication if a token is set).
 *
 * <p>{@link #run} belongs to one thread. Replies come from that thread and from the queues of the client's streams, one
 * whole message at a time.
 */
final class RpcSession {
    /** Longest request: room for the longest value of shared state, and the other fields. */
    static final int MAX_REQUEST_BYTES = StateConfig.MOST_VALUE_BYTES + (1 << 16);
    /** The one version of the protocol that there is. */
    static final int VERSION = 1;

    /** How long a client may take to shake hands: a silent one must not hold a place for ever. */
    static final int HANDSHAKE_MILLIS = 10_000;

    private static final int MAX_LOGGED_CHARS = 200;

    private static final Logger LOG = LoggerFactory.getLogger(RpcSession.class);

    private final Socket socket;
    private final RpcServer.Context context;
    private final RpcSubscriptions subscriptions;
    private final RpcActions actions;
    private @Nullable RpcLock lock;
    private boolean greeted;

    /** The token that the client has presented; empty for none. */
    private volatile String presented = "";

    /** Whether a command has passed the check of the token. */
    private volatile boolean admitted;

    /** Whether the last request has asked for warnings. Serf's clients get only the fields that they know. */
    private volatile boolean takesWarnings;

    RpcSession(Socket socket, RpcServer.Context context) {
        this.socket = socket;
        this.context = context;
        this.subscriptions = new RpcSubscriptions(context, this::reply);
        this.actions = new RpcActions(context);
    }

    /** Serves the client until the connection ends; throws nothing. */
    void run() {
        try {
            socket.setSoTimeout(HANDSHAKE_MILLIS);
            RpcDecoder decoder = new RpcDecoder(socket.getInputStream(), MAX_REQUEST_BYTES);
            boolean more = true;
            while (more) {
                RpcMap header = decoder.next();
                more = header != null && serve(header, decoder);
            }
        } catch (RpcDecoder.MalformedException e) {
            context.figures().malformed.incrementAndGet();
            LOG.warn("Closed client {}: malformed request: {}", RpcServer.peer(socket), e.getMessage());
            sayMalformed(e);
        } catch (IOException e) {
            LOG.debug("Client {} is gone: {}", RpcServer.peer(socket), e.getMessage());
        } finally {
            subscriptions.close();
            if (lock != null) {
                lock.close();
            }
            close();
        }
    }

    /** Ends the connection, from any thread. */
    void close() {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("closing a client's connection", e);
        }
    }

    /** Ends the connection if what admitted the client no longer does; any thread. */
    void closeIfRevoked() {
        if (admitted && token() == null && !socket.isClosed()) {
            LOG.warn("Closed client {}: it no longer has a valid token", RpcServer.peer(socket));
            close();
        }
    }

    /** Returns what admits the client now; null if nothing does. */
    private @Nullable Token token() {
        if (context.tokens().isEmpty()) {
            return context.loopback() ? Token.NOT_NEEDED : null;
        }
        return context.tokens().forRpc(presented);
    }

    /** Carries out one request; returns whether the connection goes on. */
    private boolean serve(RpcMap header, RpcDecoder decoder) throws IOException {
        context.figures().requests.incrementAndGet();
        String name = header.text("Command");
        long seq = header.number("Seq");
        RpcCommand command = RpcCommand.find(name);
        if (command != RpcCommand.HANDSHAKE && !greeted) {
            reply(seq, "Handshake required", null);
            return false;
        }
        if (command == null) {
            LOG.warn("Closed client {}: unsupported command '{}'", RpcServer.peer(socket), name);
            reply(seq, "Unsupported command", null);
            return false;
        }
        Token token = token();
        int maxBytes =
                token != null && command == RpcCommand.REQUEST ? RpcMessages.MAX_REQUEST_BYTES : MAX_REQUEST_BYTES;
        RpcMap body = command.hasRequestBody() ? decoder.next(maxBytes) : new RpcMap(Map.of());
        if (body == null) {
            return false;
        }
        if (token == null && command != RpcCommand.HANDSHAKE && command != RpcCommand.AUTH) {
            // No body here, whatever the command: Serf's client expects none after this error, and only after this one.
            reply(seq, "Authentication required", null);
            return true;
        }
        admitted |= token != null;
        boolean done = false;
        try {
            takesWarnings = header.flag("Warnings");
            JoinCheck.apply(command, body, context.host());
            carryOut(command, seq, body, decoder);
            done = true;
        } catch (RpcException | NoDataYet e) {
            reply(seq, String.valueOf(e.getMessage()), command.errorBody());
        } catch (RuntimeException e) {
            // This is a bug of ours, or the node has stopped. Tell this client; others are not affected.
            LOG.error("command '{}' failed", name, e);
            reply(seq, "The agent failed: " + RpcActions.reason(e), command.errorBody());
        } finally {
            if (token != null && command.isAudited()) {
                AuditLog.recordRpc(token, RpcServer.peer(socket), name + subject(body), done);
            }
        }
        return true;
    }

    private static String subject(RpcMap body) {
        return Stream.of("Operation", "Collection", "Key", "ID")
                .map(body::text)
                .filter(text -> !text.isEmpty())
                .map(text -> " " + text.substring(0, Math.min(text.length(), MAX_LOGGED_CHARS)))
                .collect(Collectors.joining());
    }

    private void carryOut(RpcCommand command, long seq, RpcMap body, RpcDecoder decoder)
            throws RpcException, IOException {
        switch (command) {
            case HANDSHAKE -> {
                greet(body);
                reply(seq, "", null);
            }
            case AUTH -> {
                authenticate(body);
                reply(seq, "", null);
            }
            case STREAM -> begin(subscriptions.stream(seq, body), seq);
            case MONITOR -> begin(subscriptions.monitor(seq, body), seq);
            case STATE_LIST -> context.state().list(new StateRequest(body), part -> reply(seq, "", part));
            case STATE_EXPORT, STATE_EXPORT_FORCED ->
                context.state().backup(part -> reply(seq, "", part)).export(command == RpcCommand.STATE_EXPORT_FORCED);
            case STATE_IMPORT ->
                context.state().backup(part -> reply(seq, "", part)).importFrom(body, () -> nextPart(decoder));
            case STATE_WATCH -> begin(subscriptions.watchState(seq, body), seq);
            case SERVICES_WATCH -> subscriptions.watchServices(seq, body);
            case MODELS_FETCH -> new RpcModels(context.cluster()).fetch(body, part -> reply(seq, "", part));
            case TOPIC_FOLLOW -> subscriptions.followTopic(seq, body);
            case LOCK_ACQUIRE, LOCK_POLL, LOCK_PROBLEM, LOCK_RELEASE -> lock(command, seq, body);
            case STOP -> {
                subscriptions.stop(body.number("Stop"));
                reply(seq, "", null);
            }
            case LEAVE -> {
                String loss = actions.leave();
                try {
                    reply(seq, loss, null);
                } finally {
                    context.host().exit();
                }
            }
            case FORCE_LEAVE -> {
                boolean known = actions.forceLeave(body.text("Node"), body.flag("Prune"));
                // Serf's reply has no body, so the header tells the client whether to warn of a wrong name.
                write(
                        takesWarnings ? map("Error", "", "Seq", seq, "Known", known) : map("Error", "", "Seq", seq),
                        null);
            }
            case QUERY -> subscriptions.query(seq, RpcActions.question(body));
            case RESPOND -> {
                RpcActions.respond(subscriptions.pending(body.number("ID")), body.bytes("Payload"));
                reply(seq, "", null);
            }
            default -> {
                RpcActions.Result result = actions.perform(command, body);
                reply(seq, result.error(), command.hasReplyBody() ? result.body() : null);
            }
        }
    }

    private void lock(RpcCommand command, long seq, RpcMap body) throws RpcException, IOException {
        if (command == RpcCommand.LOCK_ACQUIRE && lock == null) {
            lock = RpcLock.acquire(context.cluster(), body);
            socket.setSoTimeout(lock.silenceMillis());
            reply(seq, "", null);
        } else if (command == RpcCommand.LOCK_ACQUIRE || lock == null) {
            throw new RpcException("A connection has one lock at a time, which begins with lock-acquire");
        } else if (command == RpcCommand.LOCK_POLL) {
            lock.poll(seq, this::reply);
        } else if (command == RpcCommand.LOCK_PROBLEM) {
            reply(seq, "", lock.problem());
        } else {
            lock.release();
            lock = null;
            socket.setSoTimeout(0);
            reply(seq, "", null);
        }
    }

    private RpcMap nextPart(RpcDecoder decoder) throws IOException {
        socket.setSoTimeout(RpcBackup.SILENCE_MILLIS);
        RpcMap part = decoder.next();
        if (part == null) {
            throw new EOFException("the client closed the connection");
        }
        socket.setSoTimeout(0);
        return part;
    }

    /**
     * Replies and then starts the queue, so that the reply precedes the first item and nothing is missed in between.
     */
    private void begin(SendQueue queue, long seq) throws IOException {
        reply(seq, "", null);
        queue.start();
    }

    private void greet(RpcMap body) throws RpcException, IOException {
        long version = body.number("Version");
        if (version != VERSION) {
            throw new RpcException("Unsupported IPC version");
        }
        if (greeted) {
            throw new RpcException("Handshake already performed");
        }
        greeted = true;

        socket.setSoTimeout(0);
    }

    private void authenticate(RpcMap body) throws RpcException {
        String given = new String(body.bytes("AuthKey"), StandardCharsets.UTF_8);
        if (context.tokens().isEmpty() ? !given.isEmpty() : context.tokens().forRpc(given) == null) {
            throw new RpcException("Invalid authentication token");
        }
        presented = given;
    }

    private void reply(long seq, String error, @Nullable Map<String, @Nullable Object> body) throws IOException {
        Map<String, @Nullable Object> header = map("Error", error, "Seq", seq);
        if (takesWarnings && context.host().isCutOff()) {
            header.put("Warning", "the agent is cut off from its cluster, so its answer may be incomplete or stale");
        }
        write(header, body);
    }

    private void write(Map<String, @Nullable Object> header, @Nullable Map<String, @Nullable Object> body)
            throws IOException {
        OutputStream out = socket.getOutputStream();
        synchronized (out) {
            RpcEncoder.write(out, header, body);
        }
    }

    /** Tells the client why, if it still listens. */
    private void sayMalformed(RpcDecoder.MalformedException why) {
        try {
            reply(0, "Malformed request: " + why.getMessage(), null);
        } catch (IOException e) {
            LOG.debug("the client did not wait for the reason", e);
        }
    }

    /** Sends a header and a body as one. */
    interface Sender {
        void send(long seq, String error, @Nullable Map<String, @Nullable Object> body) throws IOException;
    }
}
