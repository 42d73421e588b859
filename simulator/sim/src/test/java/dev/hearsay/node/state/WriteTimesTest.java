package dev.hearsay.node.state;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Simulation;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The manual's table of how long a write takes during one fault of the last member. Each healthy member writes 100 bytes twenty
 * times a second, for 30 s from the fault. The test prints the cells, and holds each to its bound.
 */
@Tag("slow")
class WriteTimesTest {
    enum Fault {
        NONE(10, 10),
        GRACEFUL_STOP(50, 50),
        KILL(50, 1_000),
        POWER_CUT(350, 7_000),
        PAUSE(350, 7_000),
        ONE_WAY_CUT(350, 9_000),
        DROPPED_CONNECTIONS(350, 10_000),
        SLOW_DISK(350, 1_500),
        HUNG_DISK(350, 9_000);

        final int mostAmongThree;
        final int mostInAPair;

        Fault(int mostAmongThree, int mostInAPair) {
            this.mostAmongThree = mostAmongThree;
            this.mostInAPair = mostInAPair;
        }
    }

    @Seeded(3)
    @ParameterizedTest
    @EnumSource
    void noWriteOfAHealthyMemberFailsOrOutlastsItsBound(Fault fault, RandomSeeds seeds) {
        for (int members : List.of(3, 2)) {
            List<Long> millis = new ArrayList<>();
            for (long seed : seeds) {
                millis.addAll(measure(fault, members, seed));
            }
            Collections.sort(millis);
            String cell = fault + " among " + members + ": median " + millis.get(millis.size() / 2) + " ms, p99 "
                    + millis.get(millis.size() * 99 / 100) + " ms, worst " + millis.getLast() + " ms";
            System.out.println(cell);
            assertTrue(millis.getLast() <= (members == 2 ? fault.mostInAPair : fault.mostAmongThree), cell);
        }
    }

    private static List<Long> measure(Fault fault, int members, long seed) {
        try (SimulatedClusters pool = SimulatedClusters.of(members)
                .seed(seed)
                .durable()
                .start()
                .joinAll(ofMinutes(1))
                .run(ofSeconds(10))) {
            int victim = members - 1;
            IntStream.range(0, victim).forEach(node -> write(pool, node, 0).join());
            strike(pool, fault, victim);
            List<CompletableFuture<Long>> writes = new ArrayList<>();
            for (int i = 0; i < 600; i++, pool.run(ofMillis(50))) {
                for (int node = 0; node < victim; node++) {
                    writes.add(write(pool, node, i));
                }
            }
            return writes.stream().map(CompletableFuture::join).toList();
        }
    }

    /** Completes with the write's milliseconds. */
    private static CompletableFuture<Long> write(SimulatedClusters pool, int node, int number) {
        Duration began = pool.now();
        return pool.cluster(node)
                .state()
                .map("m", Codec.BYTES)
                .put(node + "/" + number % 50, new byte[100])
                .thenApply(done -> pool.now().minus(began).toMillis());
    }

    private static void strike(SimulatedClusters pool, Fault fault, int victim) {
        Simulation network = pool.simulation();
        switch (fault) {
            case NONE -> {}
            case GRACEFUL_STOP -> {
                var _ = pool.terminate(victim);
            }
            case KILL -> pool.crash(victim);
            case POWER_CUT -> pool.powerOff(victim);
            case PAUSE -> pool.pause(victim);
            case ONE_WAY_CUT ->
                network.cut(
                        List.of(network.node(victim)),
                        IntStream.range(0, victim).mapToObj(network::node).toList());
            case DROPPED_CONNECTIONS -> pool.dropConnections(victim);
            case SLOW_DISK -> pool.delaySaves(victim, ofMillis(500));
            case HUNG_DISK -> pool.delaySaves(victim, ofHours(1));
        }
    }
}
