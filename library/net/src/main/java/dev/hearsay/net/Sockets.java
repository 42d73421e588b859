package dev.hearsay.net;

import dev.hearsay.HearsayException;
import dev.hearsay.net.transport.BoundSocket;
import dev.hearsay.net.transport.PacketSocket;
import dev.hearsay.node.runtime.Endpoints;
import io.netty.channel.Channel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A node's two sockets, on one address and port. They are bound on the thread that starts the node, so a port in use
 * fails the start itself, and the start never waits for a busy event loop.
 *
 * @param udp for packets; null if they go over TCP
 * @param tcp for streams that peers open
 * @param local what both are bound to
 */
record Sockets(@Nullable BoundSocket<PacketSocket> udp, BoundSocket<Channel> tcp, InetSocketAddress local) {
    /** How often to try for a free port, because the one that UDP gets may be taken for TCP. */
    private static final int PORT_ATTEMPTS = 32;

    /**
     * Binds both sockets.
     *
     * @param port 0 for any free one
     * @throws HearsayException if that is not possible; the message says which address, which protocol, and why
     */
    static Sockets bind(InetAddress ip, int port) {
        for (int attempt = 1; ; attempt++) {
            BoundSocket<PacketSocket> udp = bindUdp(ip, port);
            int chosen = udp.port();
            try {
                return new Sockets(udp, bindTcp(ip, chosen), new InetSocketAddress(ip, chosen));
            } catch (HearsayException e) {
                close(udp);
                if (port != 0 || attempt == PORT_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Binds the TCP socket alone; otherwise like {@link #bind}. */
    static Sockets bindWithoutUdp(InetAddress ip, int port) {
        BoundSocket<Channel> tcp = bindTcp(ip, port);
        return new Sockets(null, tcp, new InetSocketAddress(ip, tcp.port()));
    }

    /** Returns whether a selector still knows one of them, which keeps it open even when it is closed. */
    boolean registered() {
        return (udp != null && udp.registered().getAsBoolean())
                || tcp.registered().getAsBoolean();
    }

    /** Closes both, when no channel can: after a failed start, or the death of the loop. */
    void close() {
        if (udp != null) {
            close(udp);
        }
        close(tcp);
    }

    private static BoundSocket<PacketSocket> bindUdp(InetAddress ip, int port) {
        try {
            return HearsayRuntime.TRANSPORT.bindUdp(new InetSocketAddress(ip, port));
        } catch (IOException e) {
            throw failure(ip, port, "UDP", e);
        }
    }

    private static BoundSocket<Channel> bindTcp(InetAddress ip, int port) {
        try {
            return HearsayRuntime.TRANSPORT.bindTcp(new InetSocketAddress(ip, port));
        } catch (IOException e) {
            throw failure(ip, port, "TCP", e);
        }
    }

    private static HearsayException failure(InetAddress ip, int port, String protocol, IOException cause) {
        String why = String.valueOf(cause.getMessage());
        String lower = why.substring(0, 1).toLowerCase(Locale.ROOT) + why.substring(1);
        return new HearsayException(
                "cannot bind " + Endpoints.text(ip, port) + " (" + protocol + "): " + lower, cause, true);
    }

    private static void close(BoundSocket<?> socket) {
        try {
            socket.unused().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
