package dev.hearsay.node.state;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SlowStoreTest implements OneSeed {
    private final SimulatedClusters clusters =
            SimulatedClusters.of(2).seed(seed()).durable().start();

    private State.SharedMap<String> map(int node) {
        return clusters.cluster(node).state().map("orders", Codec.TEXT);
    }

    private Set<String> keysAfterRestart() {
        clusters.restart(0);
        clusters.run(ofSeconds(1));
        return map(0).all().keySet();
    }

    @Test
    void savesTakeNoTimeByDefault() {
        clusters.await(map(0).put("a", "paid"), Duration.ZERO);
        assertTrue(clusters.hasSaved(0, "orders", "a"));
        clusters.await(map(0).remove("a"), Duration.ZERO);
        assertFalse(clusters.hasSaved(0, "orders", "a"));
    }

    @Test
    void crashDropsOnlyWhatIsUnsaved() {
        clusters.delaySaves(0, ofMillis(20));
        CompletableFuture<Void> first = map(0).put("a", "paid");
        clusters.run(ofMillis(10));
        CompletableFuture<Void> second = map(0).put("b", "paid");
        clusters.run(ofMillis(25));
        assertTrue(first.isDone());
        assertFalse(second.isDone());
        clusters.crash(0);
        assertEquals(Set.of("a"), keysAfterRestart());
    }

    @Test
    void closeSavesTheRest() {
        clusters.delaySaves(0, ofSeconds(60));
        var _ = map(0).put("a", "paid");
        clusters.run(ofMillis(10)).cluster(0).close();
        clusters.await(clusters.cluster(0).closed(), ofSeconds(30));
        assertEquals(Set.of("a"), keysAfterRestart());
    }

    @Test
    void writesOfOtherMembersGatherBeforeTheyAreSaved() {
        clusters.joinAll(ofSeconds(5)).run(ofSeconds(5));
        var _ = clusters.cluster(0)
                .state()
                .confirmedBy(0)
                .map("orders", Codec.TEXT)
                .put("a", "paid");
        clusters.run(ofMillis(50));
        assertEquals("paid", map(1).get("a"));
        assertFalse(clusters.hasSaved(1, "orders", "a"));
        assertTrue(clusters.run(ofMillis(101)).hasSaved(1, "orders", "a"));
    }

    @Test
    void negativeDelayAndMissingStoreAreRefused() {
        assertThrows(IllegalArgumentException.class, () -> clusters.delaySaves(0, ofMillis(-1)));
        SimulatedClusters diskless = SimulatedClusters.of(1).seed(seed()).start();
        assertThrows(IllegalStateException.class, () -> diskless.delaySaves(0, ofMillis(1)));
    }
}
