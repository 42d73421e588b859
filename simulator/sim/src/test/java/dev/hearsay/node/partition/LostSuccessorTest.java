package dev.hearsay.node.partition;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearsay.api.Codec;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** n0 leaves, and n3 falls silent after it has asked for its share of n0's partitions. */
@Tag("slow")
class LostSuccessorTest {
    private final List<Map<Integer, String>> held = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();
    private Runnable atFirstRelease = () -> {};

    @Seeded(5)
    @ParameterizedTest
    @CsvSource({"power loss, false", "power loss, true", "pause, false", "pause, true", "cut, false", "cut, true"})
    void partitionsOfALeaverOutlastASilentSuccessor(String fault, boolean nextOwnerLeavesToo, RandomSeeds seeds) {
        for (long seed : seeds) {
            try (SimulatedClusters clusters = start(seed)) {
                held.get(0).replaceAll((partition, data) -> "data");
                Set<Integer> given = Set.copyOf(held.get(0).keySet());
                atFirstRelease = () -> clusters.after(Duration.ZERO, () -> strike(clusters, fault));

                assertFalse(leave(clusters, 0));
                assertFalse(nextOwnerLeavesToo && leave(clusters, 1));
                clusters.run(ofSeconds(40));

                for (int partition : given) {
                    List<String> copies = held.stream()
                            .filter(own -> own.containsKey(partition))
                            .map(own -> own.get(partition))
                            .toList();
                    assertEquals(List.of("data"), copies, "partition " + partition);
                }
                assertEquals(List.of(), faults);
            }
        }
    }

    private static boolean leave(SimulatedClusters clusters, int node) {
        return clusters.await(clusters.cluster(node).shutdown(), ofMinutes(1)).lostData();
    }

    private void strike(SimulatedClusters clusters, String fault) {
        switch (fault) {
            case "pause" -> clusters.pause(3).after(ofSeconds(14), () -> clusters.resume(3));
            case "cut" -> clusters.isolate(3).after(ofSeconds(14), clusters::heal);
            default -> {
                clusters.powerOff(3);
                held.get(3).clear();
            }
        }
    }

    private SimulatedClusters start(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(4).seed(seed).seeds(0, 1, 2).start().run(ofSeconds(10));
        held.clear();
        IntStream.range(0, 4).forEach(node -> hold(clusters, node));
        clusters.run(ofSeconds(10));
        faults.clear();
        return clusters;
    }

    private void hold(SimulatedClusters clusters, int node) {
        Map<Integer, String> own = new TreeMap<>();
        held.add(own);
        // A member with handlers drains for 2 s, which its partitions' deadline includes.
        clusters.cluster(node).onRequest("any", request -> request.payload());
        clusters.cluster(node)
                .partitions()
                .amongHolders()
                .count(64)
                .onAcquire(Codec.TEXT, (partition, received) -> {
                    if (held.stream().anyMatch(each -> each.containsKey(partition))) {
                        faults.add("two holders of " + partition);
                    }
                    own.put(partition, received.orElse("empty"));
                })
                .onRelease(Codec.TEXT, partition -> {
                    atFirstRelease.run();
                    atFirstRelease = () -> {};
                    return own.remove(partition);
                })
                .onConflict(Codec.TEXT, (older, newer) -> {
                    faults.add("a conflict");
                    return older;
                })
                .build();
    }
}
