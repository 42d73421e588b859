package dev.hearsay.cache;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Simulated instances that cache the rows of one database. A row's value is the number of its changes. */
final class Instances {
    static final Duration BOUND = ofSeconds(5).plusMillis(50);

    final SimulatedClusters sim;
    final List<ClusterCaches> caches = new ArrayList<>();
    private final Map<Integer, List<Duration>> changes = new HashMap<>();

    Instances(int size, long seed) {
        this(SimulatedClusters.of(size).seed(seed));
    }

    Instances(SimulatedClustersBuilder machines) {
        sim = machines.together().start();
        for (int node = 0; node < sim.size(); node++) {
            caches.add(builder(node).start());
        }
        sim.run(ofMillis(3300));
    }

    /** Each monotonic clock has another origin, and the first one overflows. */
    ClusterCaches.Builder builder(int node) {
        return builder(node, sim.cluster(node));
    }

    /** On a cluster without features, an instance sends and expects periodic heartbeats. */
    ClusterCaches.Builder builderWithoutCollectors(int node) {
        Cluster real = sim.cluster(node);
        InvocationHandler wrapper = (proxy, method, arguments) -> {
            if (method.getName().matches("feature|pool")) {
                throw new UnsupportedOperationException();
            }
            return method.invoke(real, arguments);
        };
        return builder(node, (Cluster)
                Proxy.newProxyInstance(Cluster.class.getClassLoader(), new Class<?>[] {Cluster.class}, wrapper));
    }

    ClusterCaches.Builder builder(int node, Cluster cluster) {
        long origin = Long.MAX_VALUE / (node + 1) - ofSeconds(6).toNanos();
        return ClusterCaches.builder(cluster)
                .scheduler(sim.scheduler(node), () -> origin + sim.now().toNanos());
    }

    ClusterCache<Integer, Integer> rows(int node) {
        return caches.get(node).cache("rows");
    }

    int read(int node, int key) {
        return rows(node).get(key, same -> changes(key).size());
    }

    void change(int node, int key) {
        changes(key).add(sim.now());
        rows(node).invalidate(key);
    }

    void assertNoOlderThan(Duration bound, int node, int key) {
        int value = read(node, key);
        if (value < changes(key).size()) {
            Duration age = sim.now().minus(changes(key).get(value));
            assertTrue(
                    age.compareTo(bound) < 0,
                    () -> "seed " + sim.seed() + ": n" + node + " is " + age + " behind at " + sim.now());
        }
    }

    boolean keepsValues(int node) {
        read(node, -1);
        sim.run(BOUND.multipliedBy(2));
        return rows(node).getIfPresent(-1) != null;
    }

    private List<Duration> changes(int key) {
        return changes.computeIfAbsent(key, same -> new ArrayList<>());
    }
}
