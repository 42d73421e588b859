package dev.hearsay.bench.deploy;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Codec;
import dev.hearsay.api.GracefulLeave;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.ShutdownReport;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.service.Service;
import dev.hearsay.cache.ClusterCache;
import dev.hearsay.cache.ClusterCaches;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One process of the application, which uses only the public API and reports to the ledger. */
final class Pod {
    /** The name of the service, and of the map, topic, cache, lease and request. */
    static final String APP = "web";

    static final int PARTITIONS = 1024;

    private static final String STARTS = "starts";

    /** The default of {@code open()} and of Spring. */
    private static final Duration DRAIN = Duration.ofSeconds(2);

    final int machine;
    final String name;
    final InetSocketAddress address;
    final Cluster cluster;

    /** The messages that the topic has delivered. */
    final Set<String> messages = new HashSet<>();

    /** Null until the member is ready. */
    @Nullable Duration readyAt;

    private final SimulatedClusters sim;
    private final Ledger ledger;
    private final Map<Integer, Long> states = new HashMap<>();
    private @Nullable Partitions partitions;
    private @Nullable ClusterCache<String, String> cache;
    private boolean serverClosed;

    Pod(SimulatedClusters sim, int machine, Ledger ledger) {
        this.sim = sim;
        this.machine = machine;
        this.ledger = ledger;
        this.cluster = sim.cluster(machine);
        this.name = sim.name(machine);
        this.address = cluster.self().address();
    }

    /** Joins through the headless Service, and registers the application once the member is ready. */
    void start(boolean allCapabilities, Runnable onServing) {
        cluster.seeds(Seeds.of("pods"));
        cluster.gracefulLeave().drainPeriod(DRAIN);
        cluster.onShutdown(() -> serverClosed = true);
        cluster.onRequest(APP, request -> {
            ledger.check(!serverClosed, "a call reached a closed server");
            return new byte[0];
        });
        ledger.call("start", cluster.ready(), ready -> {
            readyAt = sim.now();
            ledger.call("write", cluster.state().counter(STARTS).add(1), done -> ledger.starts++);
            if (allCapabilities) {
                startOtherCapabilities();
            }
            ledger.call("registration", cluster.services().register(Service.of(APP, 8080)), done -> onServing.run());
        });
    }

    private void startOtherCapabilities() {
        partitions = cluster.partitions()
                .onConflictKeepOlder()
                .count(PARTITIONS)
                .amongService(APP)
                .onAcquire(Codec.TEXT, (partition, received) -> {
                    long state = received.map(Long::parseLong).orElse(0L);
                    ledger.onAcquire(partition, state);
                    states.put(partition, state + 1);
                })
                .onRelease(Codec.TEXT, partition -> {
                    ledger.onRelease(partition);
                    return String.valueOf(states.remove(partition));
                })
                .onRequest(APP, request -> {
                    ledger.onUpdate(request.partition());
                    states.merge(request.partition(), 1L, Long::sum);
                    return new byte[0];
                })
                .build();
        cluster.topic(APP, Codec.TEXT)
                .subscribe(message -> ledger.check(messages.add(message.payload()), "a message arrived twice"));
        cache = ClusterCaches.builder(cluster)
                .scheduler(sim.scheduler(machine), () -> sim.nanoTime(machine))
                .random(address::hashCode)
                .start()
                .cache(APP);
        var _ = cluster.leases().hold(APP).thenAccept(ledger::onLease);
    }

    /** Sends SIGTERM. The application writes a last key. */
    void stop(Runnable onExit) {
        GracefulLeave leave = cluster.gracefulLeave();
        cluster.beforeLeave(() -> write(name));
        ledger.call("shutdown", sim.terminate(machine), inTime -> {
            ledger.check(inTime, "a member was killed after its grace period");
            ledger.check(!leave.report().map(ShutdownReport::lostData).orElse(false), "a shutdown reported a loss");
            onExit.run();
        });
    }

    void request(String kind, String member) {
        ledger.call(kind, cluster.request(member, APP, new byte[0]), reply -> {});
    }

    void write(String key) {
        ledger.call("write", cluster.state().map(APP, Codec.TEXT).put(key, "on"), done -> ledger.writes.add(key));
    }

    boolean reads(String key) {
        return cluster.state().map(APP, Codec.TEXT).get(key) != null;
    }

    boolean lists(Pod other) {
        return cluster.member(other.name)
                .map(ClusterMember::address)
                .filter(other.address::equals)
                .isPresent();
    }

    Partitions partitions() {
        return requireNonNull(partitions);
    }

    ClusterCache<String, String> cache() {
        return requireNonNull(cache);
    }

    /** Checks that this member has every acknowledged write. */
    void audit() {
        ledger.check(ledger.writes.stream().allMatch(this::reads), "a member lacks a write");
        ledger.check(cluster.state().counter(STARTS).value() == ledger.starts, "a member has a wrong counter");
    }
}
