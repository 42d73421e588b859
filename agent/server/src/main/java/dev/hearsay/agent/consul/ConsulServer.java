package dev.hearsay.agent.consul;

import dev.hearsay.agent.DaemonThreads;
import dev.hearsay.agent.consul.http.BlockingQueries;
import dev.hearsay.agent.consul.http.Connections;
import dev.hearsay.agent.consul.http.ConsulAccess;
import dev.hearsay.agent.consul.http.IndexClock;
import dev.hearsay.agent.consul.http.Lookup.Topic;
import dev.hearsay.agent.consul.http.Routes;
import dev.hearsay.agent.consul.routes.AgentReadRoutes;
import dev.hearsay.agent.consul.routes.CatalogRoutes;
import dev.hearsay.agent.consul.routes.ControlRoutes;
import dev.hearsay.agent.consul.routes.CoordinateRoutes;
import dev.hearsay.agent.consul.routes.EventRoutes;
import dev.hearsay.agent.consul.routes.HealthRoutes;
import dev.hearsay.agent.consul.routes.KvRoutes;
import dev.hearsay.agent.consul.routes.KvStore;
import dev.hearsay.agent.consul.routes.RegistrationRoutes;
import dev.hearsay.agent.consul.routes.Unsupported;
import dev.hearsay.api.Cluster;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.PreferHeapByteBufAllocator;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Answers Consul's HTTP interface for one node. One thread serves all clients. It is not the node's thread, so no client
 * can delay a probe. A held request costs a connection and a timer.
 */
public final class ConsulServer implements AutoCloseable {
    private static final int CLOSE_SECONDS = 2;

    private final EventLoopGroup group;
    private final InetSocketAddress address;
    private final List<Cluster.Subscription> subscriptions;

    private ConsulServer(EventLoopGroup group, InetSocketAddress address, List<Cluster.Subscription> subscriptions) {
        this.group = group;
        this.address = address;
        this.subscriptions = subscriptions;
    }

    /**
     * Starts to listen.
     *
     * @param at where; port 0 takes a free one, see {@link #address}
     * @throws IOException if the address cannot be bound
     */
    public static ConsulServer start(InetSocketAddress at, Cluster cluster, ConsulHost host) throws IOException {
        String datacenter = host.datacenter();
        EventLoopGroup group =
                new MultiThreadIoEventLoopGroup(1, DaemonThreads.named("consul-http"), NioIoHandler.newFactory());
        EventLoop loop = group.next();
        IndexClock clock = new IndexClock();
        BlockingQueries queries = new BlockingQueries(loop, clock);
        KvStore kv = new KvStore(cluster.state(), clock);
        Routes routes =
                new Routes(loop, queries, new Unsupported(datacenter, host.allowConsistent())::refuse, host.ready());
        new AgentReadRoutes(cluster, datacenter).addTo(routes);
        new RegistrationRoutes(host.services()).addTo(routes);
        new ControlRoutes(cluster, host.reload()).addTo(routes);
        new CoordinateRoutes(cluster, datacenter).addTo(routes);
        EventRoutes events = new EventRoutes(cluster);
        events.addTo(routes);
        new CatalogRoutes(cluster, datacenter, clock).addTo(routes);
        new HealthRoutes(cluster, datacenter).addTo(routes);
        new KvRoutes(kv).addTo(routes);
        // Before the first request can be held.
        List<Cluster.Subscription> subscriptions = List.of(
                cluster.listen(event -> queries.changed(Topic.CATALOG)),
                cluster.services().watchAll(names -> queries.changed(Topic.CATALOG)),
                events.watch(() -> queries.changed(Topic.EVENTS)),
                kv.watch(() -> queries.changed(Topic.KV)));
        ChannelFuture bound = new ServerBootstrap()
                .group(group)
                .channel(NioServerSocketChannel.class)
                // With a pool of direct buffers, each connection would copy the answer that all share.
                .childOption(ChannelOption.ALLOCATOR, new PreferHeapByteBufAllocator(UnpooledByteBufAllocator.DEFAULT))
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childHandler(new Connections(new ConsulAccess(at, host.token()), routes))
                .bind(at)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            new ConsulServer(group, at, subscriptions).close();
            throw new IOException(bound.cause().getMessage(), bound.cause());
        }
        return new ConsulServer(group, (InetSocketAddress) bound.channel().localAddress(), subscriptions);
    }

    /** Returns where it listens. */
    public InetSocketAddress address() {
        return address;
    }

    /** Stops listening and closes all connections, including those of held requests. */
    @Override
    public void close() {
        subscriptions.forEach(Cluster.Subscription::close);
        group.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS)
                .awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
    }
}
