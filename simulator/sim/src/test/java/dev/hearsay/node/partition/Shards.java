package dev.hearsay.node.partition;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.partition.Partitions;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** An application with a handoff, for tests. Each release returns a new token, so a lost or stale state shows. */
public final class Shards {
    public static final int COUNT = 24;
    public static final Duration LONG = Duration.ofMinutes(5);

    public final SimulatedClusters clusters;
    public final Map<Integer, Partitions> maps = new TreeMap<>();
    public final Map<Integer, Set<Integer>> held = new TreeMap<>();

    /** Second holders and wrong states. */
    public final List<String> faults = new ArrayList<>();

    private final Map<Integer, String> tokens = new TreeMap<>();
    private int releases;

    public Shards(SimulatedClustersBuilder builder) {
        this.clusters = builder.start();
    }

    /** Joins the first nodes, starts the application on them, and waits until they hold all partitions. */
    public Shards begin(int nodes, UnaryOperator<Partitions.Builder> settings) {
        for (int node = 0; node < nodes; node++) {
            if (node > 0) {
                clusters.await(clusters.cluster(node).join("n0"), LONG).orThrow();
            }
            start(node, settings);
        }
        clusters.run(Duration.ofSeconds(10));
        awaitSettled(LONG);
        return this;
    }

    public Shards begin(int nodes) {
        return begin(nodes, settings -> settings);
    }

    public Partitions start(int node) {
        return start(node, settings -> settings);
    }

    public Partitions start(int node, UnaryOperator<Partitions.Builder> settings) {
        Set<Integer> mine = new TreeSet<>();
        held.put(node, mine);
        Partitions.Builder builder = clusters.cluster(node)
                .partitions()
                .amongAll()
                .onConflictKeepOlder()
                .count(COUNT)
                .onAcquire((partition, state) -> {
                    held.forEach((other, theirs) -> {
                        if (theirs.contains(partition)) {
                            faults.add("n" + node + " doubles n" + other);
                        }
                    });
                    if (!tokens.getOrDefault(partition, "").equals(new String(state, UTF_8))) {
                        faults.add("n" + node + " has a wrong state");
                    }
                    mine.add(partition);
                })
                .onRelease(partition -> {
                    assertTrue(mine.remove(partition), "released twice");
                    tokens.put(partition, "token " + ++releases);
                    return tokens.get(partition).getBytes(UTF_8);
                });
        maps.put(node, settings.apply(builder).build());
        return maps.get(node);
    }

    /** The node's process is gone, and its states with it. */
    public void lose(int node) {
        maps.remove(node);
        held.remove(node).forEach(tokens::remove);
    }

    /** Returns how long it took until each open map's node held what it owns, and all partitions were held. */
    public Duration awaitSettled(Duration within) {
        Duration from = clusters.now();
        while (!settled()) {
            assertTrue(clusters.now().minus(from).compareTo(within) < 0, () -> "not settled: " + held);
            clusters.run(Duration.ofMillis(100));
        }
        return clusters.now().minus(from);
    }

    private boolean settled() {
        return maps.keySet().stream().mapToInt(node -> held.get(node).size()).sum() == COUNT
                && maps.keySet().stream()
                        .allMatch(node -> maps.get(node).mine().equals(List.copyOf(held.get(node)))
                                && maps.get(node).map().members().size() == maps.size());
    }

    public void assertSettlesWithoutFaults(Duration within) {
        awaitSettled(within);
        assertEquals(List.of(), faults);
    }
}
