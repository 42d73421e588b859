package dev.hearsay.bench.fleet;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.service.Service;
import dev.hearsay.cache.ClusterCaches;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** What every member of a fleet does. Except for {@link #WRITERS}, the rate of work is the whole fleet's, and the same at every size. */
enum Use {
    BARE(1000),
    SERVICE(300),
    WRITES(300),
    EVENTS(300),
    CACHE(300),
    TOPIC(300),
    PARTITIONS(300),
    LEASE(1000),
    /** Each of the above at once. */
    ALL(100),
    /** Every member changes a fact of 8 bytes once a second. */
    WRITERS(100);

    private static final byte[] PAYLOAD = new byte[100];

    /** The largest default size that one JVM simulates in a few minutes. */
    final int affordable;

    Use(int affordable) {
        this.affordable = affordable;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    boolean includes(Use other) {
        return this == other || this == ALL;
    }

    /** Starts the application on a member. */
    void start(SimulatedClusters sim, int node) {
        Cluster cluster = sim.cluster(node);
        var _ = switch (this) {
            case BARE, WRITES, EVENTS -> cluster;
            case SERVICE -> cluster.services().register(Service.of("web", 8080));
            case CACHE ->
                ClusterCaches.builder(cluster)
                        .scheduler(sim.scheduler(node), () -> sim.nanoTime(node))
                        .random(() -> node)
                        .start();
            case TOPIC -> {
                cluster.topic("news").subscribe(message -> {});
                yield sim.scheduler(node)
                        .schedule(
                                () -> {
                                    var _ = cluster.topic("news").publish(PAYLOAD);
                                },
                                4,
                                TimeUnit.SECONDS);
            }
            case PARTITIONS ->
                cluster.partitions()
                        .amongAll()
                        .onConflictKeepOlder()
                        .onRelease(partition -> PAYLOAD)
                        .build();
            case LEASE -> cluster.leases().hold("job");
            case WRITERS ->
                sim.scheduler(node)
                        .scheduleAtFixedRate(
                                () -> {
                                    byte[] load = ByteBuffer.allocate(Long.BYTES)
                                            .putLong(sim.nanoTime(node))
                                            .array();
                                    var _ = cluster.state().fact("load", load);
                                },
                                0,
                                1,
                                TimeUnit.SECONDS);
            case ALL -> {
                EnumSet.range(BARE, LEASE).forEach(each -> each.start(sim, node));
                yield cluster;
            }
        };
    }

    /** Does one piece of the fleet's work, if there is any. */
    void work(Cluster cluster, int key) {
        if (includes(WRITES)) {
            var _ = cluster.state().map("map", Codec.BYTES).put("key-" + key, PAYLOAD);
        }
        if (includes(EVENTS)) {
            var _ = cluster.event("event", PAYLOAD);
        }
    }
}
