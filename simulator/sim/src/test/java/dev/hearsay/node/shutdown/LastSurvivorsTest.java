package dev.hearsay.node.shutdown;

import static java.time.Duration.ofSeconds;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.ShutdownReport;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nearly all members are gone at once, and a survivor has to find out who is left. */
@Tag("slow")
class LastSurvivorsTest implements OneSeed {
    @ParameterizedTest
    @CsvSource({
        "16, 9, false, 3",
        "32, 9, false, 3",
        "60, 9, false, 3",
        "16, 9, true, 25",
        "40, 9, true, 25",
        "40, 17, true, 25",
        "60, 9, true, 25",
        "60, 17, true, 25",
        "60, 41, true, 25"
    })
    void theSurvivorGetsTheData(int members, int survivor, boolean powerLoss, int seconds) {
        try (SimulatedClusters sim = settled(members)) {
            IntStream.range(1, members)
                    .filter(each -> each != survivor)
                    .forEach(powerLoss ? sim::powerOff : sim::crash);
            sim.run(ofSeconds(1));
            var _ = sim.cluster(0).state().map("m", Codec.TEXT).put("last", "v");

            CompletableFuture<ShutdownReport> stop = sim.cluster(0).shutdown();

            sim.await(stop, ofSeconds(seconds));
            assertFalse(stop.join().lostData());
            assertEquals("v", sim.cluster(survivor).state().map("m", Codec.TEXT).get("last"));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 12, 20, 48})
    void theFirstWriteSucceedsAfterAllOthersWereKilled(int members) {
        try (SimulatedClusters sim = settled(members)) {
            IntStream.range(1, members).forEach(sim::crash);

            sim.await(sim.cluster(0).state().map("m", Codec.TEXT).put("last", "v"), ofSeconds(10));

            assertEquals(1, sim.cluster(0).liveMembers().size());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "20, false, 0, 3",
        "20, false, 0, 5",
        "20, false, 0, 6",
        "60, false, 0, 1",
        "40, true, 0, 1",
        "60, true, 0, 2",
        "80, true, 0, 3",
        "30, true, 0.02, 1",
        "30, true, 0.02, 2",
        "30, true, 0.02, 3",
        "30, true, 0.02, 4"
    })
    void theSurvivorGetsThePartitions(int members, boolean powerLoss, double packetLoss, long seed) {
        try (SimulatedClusters sim = SimulatedClusters.of(members)
                .seed(seed)
                .seeds(0, 1, 2)
                .loss(packetLoss)
                .together()
                .start()) {
            List<Map<Integer, String>> held = IntStream.range(0, members)
                    .mapToObj(each -> hold(sim.cluster(each)))
                    .toList();
            sim.run(ofSeconds(20));
            held.get(5).replaceAll((_, _) -> "data");
            Set<Integer> partitions = Set.copyOf(held.get(5).keySet());
            IntStream.range(0, members)
                    .filter(each -> each != 5 && each != 9)
                    .forEach(powerLoss ? sim::powerOff : sim::crash);
            sim.run(ofSeconds(1));

            assertFalse(sim.await(sim.cluster(5).shutdown(), ofSeconds(25)).lostData());

            assertEquals(
                    Set.of("data"), partitions.stream().map(held.get(9)::get).collect(toSet()));
        }
    }

    @Seeded
    @ParameterizedTest
    @CsvSource({"20, false, 0", "60, true, 0", "30, true, 0.02"})
    void theSurvivorGetsThePartitionsWithAnySeed(int members, boolean powerLoss, double packetLoss, RandomSeeds seeds) {
        seeds.forEach(seed -> theSurvivorGetsThePartitions(members, powerLoss, packetLoss, seed));
    }

    private static Map<Integer, String> hold(Cluster member) {
        Map<Integer, String> held = new HashMap<>();
        member.partitions()
                .amongHolders()
                .onAcquire(Codec.TEXT, (partition, data) -> held.put(partition, data.orElse("")))
                .onRelease(Codec.TEXT, held::remove)
                .onConflict(Codec.TEXT, String::concat)
                .build();
        return held;
    }

    private SimulatedClusters settled(int members) {
        SimulatedClusters sim =
                SimulatedClusters.of(members).seed(seed()).seeds(0, 1, 2).start();
        sim.run(ofSeconds(12));
        sim.await(sim.cluster(3).state().map("m", Codec.TEXT).put("k", "v"), ofSeconds(1));
        sim.run(ofSeconds(3));
        return sim;
    }
}
