package dev.hearsay.agent.dns;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioDatagramChannel;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.StandardSocketOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The UDP sockets of one server. A client drops a response unless it comes from the address that it asked (RFC 2181, 4.1). A
 * wildcard socket sends from whichever address the route suggests, and Java cannot choose another. So each local address gets a socket
 * of its own, as in BIND.
 *
 * <p>The wildcard socket stays beside them. A query that reaches it hints at a new address, such as a floating one, and causes another
 * look at the interfaces. An idle server never looks.
 */
final class UdpSockets {
    /** The least time between two looks at the interfaces. A guess. */
    private static final long SCAN_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final Logger LOG = LoggerFactory.getLogger(UdpSockets.class);

    private final EventLoop loop;
    private final InetSocketAddress at;
    private final Responder responder;
    private final DnsFigures figures;

    // Only the loop touches these.
    private final Map<InetAddress, Channel> sockets = new HashMap<>();
    private long nextScan = System.nanoTime();

    UdpSockets(EventLoop loop, InetSocketAddress at, Responder responder, DnsFigures figures) {
        this.loop = loop;
        this.at = at;
        this.responder = responder;
        this.figures = figures;
    }

    /** Binds the sockets, and returns the outcome for the given address. Blocks. They close with the loop. */
    ChannelFuture bind() {
        boolean wildcard = at.getAddress().isAnyLocalAddress();
        ChannelFuture bound =
                bind(at.getAddress(), wildcard ? this::scanIfDue : () -> {}).awaitUninterruptibly();
        if (wildcard && bound.isSuccess()) {
            loop.submit(this::scan).awaitUninterruptibly().getNow().forEach(ChannelFuture::awaitUninterruptibly);
        }
        return bound;
    }

    private ChannelFuture bind(InetAddress address, Runnable onQuery) {
        Bootstrap socket = new Bootstrap().group(loop).channel(NioDatagramChannel.class);
        if (at.getAddress().isAnyLocalAddress()) {
            // Unlike SO_REUSEADDR, it shares the port only with sockets of the same user.
            socket.option(NioChannelOption.of(StandardSocketOptions.SO_REUSEPORT), true);
        }
        return socket.handler(new UdpQueries(responder, figures, onQuery)).bind(address, at.getPort());
    }

    private void scanIfDue() {
        if (System.nanoTime() - nextScan >= 0) {
            scan();
            nextScan = System.nanoTime() + SCAN_PAUSE_NANOS;
        }
    }

    /** Returns the attempts for new addresses. The next scan repeats one that fails. */
    private List<ChannelFuture> scan() {
        Set<InetAddress> present = localAddresses();
        sockets.forEach((address, socket) -> {
            if (!present.contains(address)) {
                var _ = socket.close();
            }
        });
        sockets.values().removeIf(socket -> !socket.isOpen());
        return present.stream()
                .filter(address -> !sockets.containsKey(address))
                .map(this::open)
                .toList();
    }

    private ChannelFuture open(InetAddress address) {
        ChannelFuture attempt = bind(address, () -> {});
        sockets.put(address, attempt.channel());
        return attempt.addListener(done -> {
            if (!done.isSuccess()) {
                LOG.debug(
                        "DNS has no socket of its own for {}: {}",
                        address,
                        done.cause().getMessage());
            }
        });
    }

    /** Leaves out IPv6's link-local addresses. A host has one for each container, and the route picks the right one. */
    private Set<InetAddress> localAddresses() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> !(address instanceof Inet6Address && address.isLinkLocalAddress()))
                    .collect(Collectors.toSet());
        } catch (SocketException e) {
            LOG.debug("DNS cannot list the local addresses: {}", e.getMessage());
            return Set.copyOf(sockets.keySet());
        }
    }
}
