package dev.hearsay.experiment.steady;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.Codec;
import dev.hearsay.api.QueryRequest;
import dev.hearsay.api.State;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.topic.Topic;
import dev.hearsay.cache.ClusterCaches;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** One process that uses every capability. Its live data is constant, but its names are always new. */
final class Application {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration LIFETIME = Duration.ofSeconds(30);
    private static final byte[] PAYLOAD = new byte[100];

    private final SimulatedClusters sim;
    private final int node;
    private final Cluster cluster;
    private final Partitions partitions;
    private final ClusterCaches caches;

    Application(SimulatedClusters sim, int node) {
        this.sim = sim;
        this.node = node;
        cluster = sim.cluster(node);
        await(cluster.ready());
        cluster.onRequest("echo", request -> request.payload());
        cluster.onUserEvent(event -> {});
        cluster.topic("news").subscribe(message -> {});
        cluster.services().watch("web", instances -> {});
        cluster.state().map("tokens", Codec.BYTES).watchWithContents((key, value) -> {});
        cluster.state().watchLiveFacts("", facts -> {});
        await(cluster.services().register(Service.of("web", 80)));
        if (hasVoters()) {
            cluster.leases().every("job", Duration.ofMinutes(1), lease -> {});
        }
        partitions = cluster.partitions()
                .amongAll()
                .onConflictKeepOlder()
                .count(8)
                .onAcquire((partition, state) -> {})
                .onRelease(partition -> PAYLOAD)
                .onRequest("get", request -> PAYLOAD)
                .build();
        caches = ClusterCaches.builder(cluster)
                .scheduler(sim.scheduler(node), () -> sim.nanoTime(node))
                .random(new Random(sim.now().toNanos() + node))
                .start();
    }

    /** Returns the objects from which all memory of the member is reached. */
    List<Object> roots() {
        return List.of(sim.simulation().node(node).core(), cluster, caches);
    }

    /** Fills the bounded memory of recent messages, events and queries, and a lone member's queues, which would otherwise grow through a short run. */
    void fillHistories() {
        for (int i = 0; i < Topic.MAX_HISTORY; i++) {
            await(cluster.topic("news").publish(PAYLOAD));
        }
        int count = sim.size() == 1 ? 4096 : Cluster.MAX_REMEMBERED_EVENTS;
        for (int i = 0; i < count; i++) {
            await(cluster.event("early-" + (10_000 + i), PAYLOAD));
            var _ = cluster.query(QueryRequest.named("early-" + (10_000 + i)));
            sim.run(Duration.ofMillis(50));
        }
    }

    /** Adds to the counters and the set that all processes share for ever. */
    void count() {
        for (int i = 0; i < 20; i++) {
            await(cluster.state().counter("visits-" + i).add(1));
            await(cluster.state().set("pages", Codec.TEXT).add("page-" + i));
        }
    }

    /** Uses a new name once in each capability but topics, together with a peer, which may be this process. */
    void use(String name, Application peer) {
        useState(name);
        useMessages(name, peer.cluster);
        useLocks(name);

        Subscription watch = peer.cluster.services().watch(name, instances -> {});
        await(cluster.services().register(Service.of(name, 80), Check.ttl(LIFETIME)));
        sim.await(() -> !peer.cluster.services().allInstances(name).isEmpty(), LIMIT);
        peer.cluster.services().roundRobin(name);
        await(cluster.services().deregister(name));
        watch.close();

        await(partitions.request(name, "get", PAYLOAD));
        peer.caches.cache("rows").get(name, key -> PAYLOAD);
        caches.cache("rows").invalidate(name);
    }

    private void useState(String name) {
        State state = cluster.state();
        Subscription watch = state.map(name, Codec.TEXT).watchWithContents((key, value) -> {});
        await(state.map("tokens", Codec.BYTES).put(name, PAYLOAD, LIFETIME));
        await(state.confirmedByAll().map(name, Codec.TEXT).put("key", "value"));
        await(state.map(name, Codec.TEXT).clear());
        await(state.set("online", Codec.TEXT).add(name));
        await(state.set("online", Codec.TEXT).remove(name));
        await(state.counter(name).add(1, LIFETIME));
        await(state.register("latest", Codec.TEXT).set(name));
        await(state.fact(name, PAYLOAD));
        await(state.removeFact(name));
        watch.close();
    }

    private void useMessages(String name, Cluster peer) {
        CompletableFuture<Void> delivered = new CompletableFuture<>();
        List<Subscription> subscriptions = List.of(
                peer.onRequest(name, request -> PAYLOAD),
                peer.onQuery(name, query -> {
                    var _ = query.respond(PAYLOAD);
                }),
                peer.topic("news").subscribe(message -> delivered.complete(null)));
        await(cluster.request(peer.self().name(), name, PAYLOAD));
        await(cluster.event(name, PAYLOAD));
        var _ = cluster.query(QueryRequest.named(name));
        await(cluster.tag("last", name));
        sim.run(Duration.ofMillis(200));
        await(cluster.topic("news").publish(PAYLOAD));
        await(delivered);
        subscriptions.forEach(Subscription::close);
    }

    private void useLocks(String name) {
        await(cluster.leases().claim(List.of(name))).close();
        if (hasVoters()) {
            Subscription watch = cluster.leases().onHolderChanged(name, holder -> {});
            await(cluster.leases().hold(name)).close();
            await(cluster.cooldowns().start(name, LIFETIME));
            watch.close();
        }
    }

    private boolean hasVoters() {
        return !cluster.leases().voters().isEmpty();
    }

    private <T> T await(CompletableFuture<T> future) {
        return sim.await(future, LIMIT);
    }
}
