package dev.hearsay.agent.dns;

import dev.hearsay.agent.VitalThreads;
import dev.hearsay.api.Cluster;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Answers DNS queries over UDP and TCP on one port. It has a thread of its own, so queries never wait on the node's loop or delay it. */
public final class DnsServer implements AutoCloseable {
    /** How often port 0 is tried. A port that is free for TCP may be taken for UDP. A guess. */
    private static final int FREE_PORT_ATTEMPTS = 10;

    private final EventLoopGroup loop;
    private final InetSocketAddress address;
    private final DnsFigures figures;
    private final AtomicBoolean closed;

    private DnsServer(EventLoopGroup loop, InetSocketAddress address, DnsFigures figures, AtomicBoolean closed) {
        this.closed = closed;
        this.loop = loop;
        this.address = address;
        this.figures = figures;
    }

    /**
     * Starts to listen.
     *
     * @param at where; port 0 takes a free one, see {@link #address}
     * @param options asked for each query, because a reload can change them
     * @param ready whether the node has the catalog. Until then, queries get SERVFAIL
     * @throws IOException if the address cannot be bound
     */
    public static DnsServer start(
            InetSocketAddress at, Cluster cluster, Naming naming, Supplier<DnsOptions> options, BooleanSupplier ready)
            throws IOException {
        DnsFigures figures = new DnsFigures();
        Responder responder = new Responder(new Zone(cluster, naming, options), ready, figures);
        AtomicBoolean closed = new AtomicBoolean();
        EventLoopGroup loop =
                new MultiThreadIoEventLoopGroup(1, VitalThreads.named("dns", closed::get), NioIoHandler.newFactory());
        ServerBootstrap tcp = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .childHandler(new TcpQueries(responder, figures));
        for (int attempt = 1; ; attempt++) {
            ChannelFuture bound = tcp.bind(at).awaitUninterruptibly();
            Channel listener = bound.channel();
            if (bound.isSuccess()) {
                bound = new UdpSockets(loop.next(), (InetSocketAddress) listener.localAddress(), responder, figures)
                        .bind();
            }
            if (bound.isSuccess()) {
                return new DnsServer(loop, (InetSocketAddress) listener.localAddress(), figures, closed);
            }
            if (at.getPort() != 0 || attempt == FREE_PORT_ATTEMPTS) {
                stop(loop, closed);
                throw new IOException(bound.cause().getMessage(), bound.cause());
            }
            var _ = listener.close();
        }
    }

    /** Returns the bound address. */
    public InetSocketAddress address() {
        return address;
    }

    /** Returns the counters, by name. */
    public Map<String, Long> counters() {
        return figures.byName();
    }

    /** Closes the sockets and all connections. */
    @Override
    public void close() {
        stop(loop, closed);
    }

    private static void stop(EventLoopGroup loop, AtomicBoolean closed) {
        closed.set(true);
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(5, TimeUnit.SECONDS);
    }
}
