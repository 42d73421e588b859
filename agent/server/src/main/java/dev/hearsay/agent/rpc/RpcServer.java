package dev.hearsay.agent.rpc;

import dev.hearsay.agent.DaemonThreads;
import dev.hearsay.agent.NamedCounters;
import dev.hearsay.agent.VitalThreads;
import dev.hearsay.agent.access.Tokens;
import dev.hearsay.agent.log.LogRing;
import dev.hearsay.api.Cluster;
import dev.hearsay.node.text.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers Serf's RPC protocol, and our own commands about shared state, for one node. A daemon thread accepts, and each client has a daemon thread of its own; at most
 * {@value #MAX_CLIENTS} clients at a time, a further one is closed at once and counted.
 */
public final class RpcServer implements AutoCloseable {
    /** Most clients at a time. */
    public static final int MAX_CLIENTS = 128;

    /** How long a stream or a lock outlasts its token. */
    private static final int RECHECK_MILLIS = 1000;

    private static final Logger LOG = LoggerFactory.getLogger(RpcServer.class);

    private final ServerSocket listener;
    private final Set<RpcSession> sessions = ConcurrentHashMap.newKeySet();
    private final Context context;

    private RpcServer(ServerSocket listener, Context context) {
        this.listener = listener;
        this.context = context;
    }

    /**
     * What the sessions share.
     *
     * @param cluster the node they ask and command
     * @param log the lines that {@code monitor} shows
     * @param tokens what clients must present
     * @param loopback whether only this machine reaches the server
     * @param host the agent
     * @param figures what is counted
     * @param state the commands about shared state
     */
    record Context(
            Cluster cluster,
            LogRing log,
            Tokens tokens,
            boolean loopback,
            Host host,
            Figures figures,
            RpcState state) {}

    /** What the server needs from the agent. Thread-safe. */
    @FunctionalInterface
    public interface Host {
        /** Ends the process: called after a {@code leave} command was carried out and answered. */
        void exit();

        /**
         * Returns why the agent cannot answer for the cluster yet; empty if it can.
         *
         * @param hold whether to wait briefly for that
         */
        default String joining(boolean hold) {
            return "";
        }

        /** Returns whether the agent is cut off from its cluster. */
        default boolean isCutOff() {
            return false;
        }

        /** Reloads the configuration, and returns its mistakes, one line each. */
        default List<String> reload() {
            return List.of();
        }

        /** Returns the agent's own metrics, by name. */
        default Map<String, ?> figures() {
            return Map.of();
        }

        /** Returns the scripts that handle events, by filter, as {@code info} shows them. */
        default Map<String, String> eventHandlers() {
            return Map.of();
        }
    }

    /** What a server counts, shared by its sessions. */
    static final class Figures extends NamedCounters {
        final AtomicLong accepted = counter("rpc_accepted");
        final AtomicLong refused = counter("rpc_refused");
        final AtomicLong malformed = counter("rpc_malformed");
        final AtomicLong dropped = counter("rpc_events_dropped");
        final AtomicLong requests = counter("rpc_requests");
        /** Requests about shared state that broke a rule. */
        final AtomicLong stateRefused = counter("rpc_state_refused");
    }

    /**
     * Starts to listen.
     *
     * @param at where; port 0 takes a free one, see {@link #address}
     * @param tokens what clients must present. Without any, only a loopback address admits anybody
     * @param host the agent
     * @throws IOException if the address cannot be bound
     */
    public static RpcServer start(InetSocketAddress at, Cluster cluster, LogRing log, Tokens tokens, Host host)
            throws IOException {
        ServerSocket listener = new ServerSocket();
        try {
            listener.setReuseAddress(true);
            listener.bind(at, MAX_CLIENTS);
        } catch (IOException e) {
            listener.close();
            throw e;
        }
        Figures figures = new Figures();
        RpcState state = new RpcState(cluster, figures);
        RpcServer server = new RpcServer(
                listener, new Context(cluster, log, tokens, at.getAddress().isLoopbackAddress(), host, figures, state));
        VitalThreads.start("rpc-accept", server::accept);
        return server;
    }

    /** Returns where it listens. */
    public InetSocketAddress address() {
        return (InetSocketAddress) listener.getLocalSocketAddress();
    }

    /** Returns its counters, by name. */
    public Map<String, Long> counters() {
        return context.figures().byName();
    }

    /** Stops listening and closes every client's connection. */
    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            LOG.debug("closing the RPC listener", e);
        }
        sessions.forEach(RpcSession::close);
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                sessions.forEach(RpcSession::closeIfRevoked);
                listener.setSoTimeout(sessions.isEmpty() ? 0 : RECHECK_MILLIS);
                serve(listener.accept());
            } catch (SocketTimeoutException e) {
                // It is time to check the clients' tokens again.
            } catch (IOException e) {
                if (!listener.isClosed()) {
                    LOG.error("Failed to accept client: {}", e.getMessage());
                    pauseAfterFailure();
                }
            }
        }
    }

    /** Pauses after a failed accept, such as for lack of file descriptors. Retrying at once would only burn a core. */
    private static void pauseAfterFailure() {
        try {
            Thread.sleep(100);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void serve(Socket socket) throws IOException {
        if (sessions.size() >= MAX_CLIENTS) {
            context.figures().refused.incrementAndGet();
            LOG.warn("Refused client {}: {} are connected already", peer(socket), MAX_CLIENTS);
            socket.close();
            return;
        }
        context.figures().accepted.incrementAndGet();
        LOG.debug("Accepted client: {}", peer(socket));
        socket.setTcpNoDelay(true);
        RpcSession session = new RpcSession(socket, context);
        sessions.add(session);
        DaemonThreads.start("rpc-client-" + peer(socket), () -> {
            try {
                session.run();
            } finally {
                sessions.remove(session);
            }
        });
    }

    static String peer(Socket socket) {
        return new HostPort(HostPort.text(socket.getInetAddress()), socket.getPort()).toString();
    }
}
