package dev.hearsay.agent.consul;

import dev.hearsay.agent.consul.http.BlockingQueries;
import dev.hearsay.agent.consul.http.Connections;
import dev.hearsay.agent.consul.http.IndexClock;
import dev.hearsay.agent.consul.http.Lookup.Topic;
import dev.hearsay.agent.consul.http.Routes;
import dev.hearsay.agent.consul.routes.AgentReadRoutes;
import dev.hearsay.agent.consul.routes.CatalogRoutes;
import dev.hearsay.agent.consul.routes.ControlRoutes;
import dev.hearsay.agent.consul.routes.CoordinateRoutes;
import dev.hearsay.agent.consul.routes.EventRoutes;
import dev.hearsay.agent.consul.routes.HealthRoutes;
import dev.hearsay.agent.consul.routes.KvIndex;
import dev.hearsay.agent.consul.routes.KvRoutes;
import dev.hearsay.agent.consul.routes.KvStore;
import dev.hearsay.agent.consul.routes.RegistrationRoutes;
import dev.hearsay.agent.consul.routes.Unsupported;
import dev.hearsay.agent.http.server.AccessRules;
import dev.hearsay.agent.http.server.HttpListener;
import dev.hearsay.api.Cluster;
import dev.hearsay.node.condition.NodeConditions;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.ConditionList;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/**
 * Answers Consul's HTTP interface for one node. One thread serves all clients. It is not the node's thread, so no client
 * can delay a probe. A held request costs a connection and a timer.
 */
public final class ConsulServer implements AutoCloseable {
    private final HttpListener listener;
    final Routes routes;
    private final List<Cluster.Subscription> subscriptions;

    private ConsulServer(HttpListener listener, Routes routes, List<Cluster.Subscription> subscriptions) {
        this.listener = listener;
        this.routes = routes;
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
        HttpListener listener = new HttpListener(HttpListener.bind(at, Connections.MAX_CONNECTIONS), "consul-http");
        EventLoop loop = listener.loop();
        IndexClock clock = new IndexClock(cluster.self().name());
        BlockingQueries queries = new BlockingQueries(loop, clock);
        KvIndex keys = new KvIndex(loop, clock, key -> queries.changed(Topic.KV, key));
        ConditionList conditions = cluster.feature(NodeConditions.class).list();
        Routes routes = new Routes(
                loop,
                queries,
                new Unsupported(datacenter, host.allowConsistent())::refuse,
                host.ready(),
                () -> conditions.age(ConditionKind.CUT_OFF));
        new AgentReadRoutes(cluster, datacenter).addTo(routes);
        new RegistrationRoutes(host.services()).addTo(routes);
        new ControlRoutes(cluster, host.reload()).addTo(routes);
        new CoordinateRoutes(cluster, datacenter).addTo(routes);
        EventRoutes events = new EventRoutes(cluster);
        events.addTo(routes);
        new CatalogRoutes(cluster, datacenter, clock).addTo(routes);
        new HealthRoutes(cluster, datacenter).addTo(routes);
        new KvRoutes(new KvStore(cluster.state(), host.confirm()), keys).addTo(routes);
        // Before the first request can be held.
        List<Cluster.Subscription> subscriptions = List.of(
                cluster.listen(event -> queries.changed(Topic.CATALOG)),
                cluster.services().watchAll(names -> {
                    // The empty name concerns only what reads the whole catalog, such as the checks of members.
                    queries.changed(Topic.CATALOG, "");
                    names.forEach(name -> queries.changed(Topic.CATALOG, name));
                }),
                events.watch(() -> queries.changed(Topic.EVENTS)),
                keys.follow(cluster));
        listener.accept(new Connections(new AccessRules(at, host.tokens()), routes));
        return new ConsulServer(listener, routes, subscriptions);
    }

    /** Returns where it listens. */
    public InetSocketAddress address() {
        return listener.address();
    }

    /** Stops listening and closes all connections, including those of held requests. */
    @Override
    public void close() {
        subscriptions.forEach(Cluster.Subscription::close);
        listener.close();
    }
}
