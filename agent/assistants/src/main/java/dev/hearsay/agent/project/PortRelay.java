package dev.hearsay.agent.project;

import dev.hearsay.agent.DaemonThreads;
import dev.hearsay.node.text.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes TCP connections from the port that other machines join to this process's own. A running node cannot change its
 * port, and a new node would lose the claims. Relaying is enough, because a join is one connection, in which the newcomer
 * learns the members' own addresses. The node authenticates what arrives, and closes idle connections.
 */
final class PortRelay implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PortRelay.class);

    /** Further connections wait in the kernel's queue. */
    private static final int MAX_CONNECTIONS = 16;

    private final ServerSocket server;
    private final HostPort target;
    private final Semaphore room = new Semaphore(MAX_CONNECTIONS);

    private PortRelay(ServerSocket server, HostPort target) {
        this.server = server;
        this.target = target;
    }

    static PortRelay start(HostPort at, HostPort target) throws IOException {
        PortRelay relay = new PortRelay(listen(at), target);
        DaemonThreads.start("relay", relay::accept);
        return relay;
    }

    static boolean isFree(HostPort address) {
        try {
            listen(address).close();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static ServerSocket listen(HostPort at) throws IOException {
        return new ServerSocket(at.port(), 0, InetAddress.getByName(at.host()));
    }

    boolean isOpen() {
        return !server.isClosed();
    }

    private void accept() {
        try (server) {
            while (true) {
                room.acquireUninterruptibly();
                Socket outside = server.accept();
                DaemonThreads.start("relay-out", () -> relay(outside));
            }
        } catch (IOException e) {
            LOG.debug("The relay has stopped", e);
        }
    }

    private void relay(Socket outside) {
        try (outside;
                Socket inside = new Socket(target.host(), target.port())) {
            DaemonThreads.start("relay-in", () -> copy(outside, inside));
            copy(inside, outside);
        } catch (IOException e) {
            LOG.debug("Cannot relay a connection", e);
        } finally {
            room.release();
        }
    }

    private static void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException e) {
            LOG.debug("A relayed connection has ended", e);
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
