package dev.hearsay.node.condition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Condition;
import dev.hearsay.api.State;
import dev.hearsay.api.service.Service;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pool without UDP, or without room, keeps services working and says what is wrong. */
@Tag("slow")
class ImpairedPoolTest implements OneSeed {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @Seeded(5)
    void stateAndServicesArriveWithoutUdpAndTheWarningStays(long seed) {
        SimulatedClusters pool =
                SimulatedClusters.of(10).seed(seed).seeds(0, 1, 2).start();
        pool.simulation()
                .cuts()
                .packets(pool.simulation().nodes(), pool.simulation().nodes());
        pool.run(MINUTE.multipliedBy(2));
        pool.await(map(pool.cluster(3)).put("k", "v"), MINUTE);
        pool.await(pool.cluster(4).services().register(Service.of("web", 80)), MINUTE);
        awaitAll(pool, 1);
        pool.await(pool.cluster(0).state().caughtUp("n1"), MINUTE);
        pool.clusters().forEach(node -> assertEquals(List.of("no_udp"), conditions(node)));
    }

    @Test
    void writesOfTheOnlyMemberWithoutUdpArrive() {
        SimulatedClusters pool =
                SimulatedClusters.of(10).seed(seed()).together().start();
        List<SimNode> all = pool.simulation().nodes();
        pool.simulation().cuts().packets(all.subList(0, 1), all);
        pool.simulation().cuts().packets(all, all.subList(0, 1));
        pool.run(MINUTE);
        pool.await(pool.cluster(0).services().register(Service.of("web", 80)), MINUTE);
        awaitAll(pool, 0);
    }

    @Test
    void fullStateWarnsCountsRefusalsAndKeepsRoomForServices() {
        SimulatedClusters pool = SimulatedClusters.of(3)
                .seed(seed())
                .seeds(0)
                .state(StateConfig.DEFAULTS.with(limits -> limits.maxEntries = 500))
                .start();
        Cluster writer = pool.cluster(0);
        write(pool, 0, 390);
        assertEquals(List.of(), conditions(writer));
        write(pool, 390, 400);
        assertEquals(List.of("state_nearly_full"), conditions(pool.cluster(1)));
        write(pool, 400, 500);
        assertTrue(refusal(pool).contains("A deleted entry frees its place after 61 minutes"));
        assertEquals("1", writer.state().stats().get("refused_full"));
        assertEquals(List.of("state_full", "state_nearly_full"), conditions(writer));

        pool.await(pool.cluster(1).services().register(Service.of("web", 80)), MINUTE);
        pool.crash(2).restart(2);
        awaitAll(pool, 500);
        pool.cluster(1).topic("news", Codec.TEXT).subscribe(message -> {});
        pool.run(Duration.ofSeconds(5));
        String refusal = refusal(pool);
        assertFalse(refusal.contains("Room returns"), refusal);

        for (int i = 0; i < 500; i++) {
            pool.await(map(writer).remove("k" + i), MINUTE);
        }
        assertTrue(refusal(pool).contains("Room returns in about 61 minutes"));
        assertTrue(refusal(pool).matches(".*A lower graceNanos .* can then bring deleted values back.*"));
        pool.run(MINUTE.multipliedBy(70));
        write(pool, 500, 501);
        assertFalse(conditions(writer).contains("state_full"));
    }

    @Test
    void wrongClockIsAConditionUntilItIsCorrected() {
        SimulatedClusters pool = SimulatedClusters.of(3).seed(seed()).together().start();
        pool.setClock(0, Duration.ofHours(1)).run(MINUTE.multipliedBy(3));
        assertEquals(List.of("clock_off"), conditions(pool.cluster(0)));
        assertEquals(List.of(), conditions(pool.cluster(1)));
        pool.setClock(0, Duration.ZERO).run(MINUTE.multipliedBy(3));
        assertEquals(List.of(), conditions(pool.cluster(0)));
    }

    private static void write(SimulatedClusters pool, int from, int to) {
        for (int i = from; i < to; i++) {
            pool.await(map(pool.cluster(0)).put("k" + i, "v"), MINUTE);
        }
        pool.run(Duration.ofSeconds(10));
    }

    private static String refusal(SimulatedClusters pool) {
        CompletableFuture<Void> write = map(pool.cluster(0)).put("one more", "v");
        pool.run(Duration.ofSeconds(5));
        return assertThrows(CompletionException.class, write::join).getMessage();
    }

    private static void awaitAll(SimulatedClusters pool, int keys) {
        pool.await(
                () -> pool.clusters().stream()
                        .allMatch(node -> map(node).size() == keys
                                && node.services().instances("web").size() == 1),
                MINUTE);
    }

    private static State.SharedMap<String> map(Cluster node) {
        return node.state().map("m", Codec.TEXT);
    }

    private static List<String> conditions(Cluster node) {
        return node.conditions().current().stream().map(Condition::name).toList();
    }
}
