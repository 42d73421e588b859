package dev.hearsay.sim.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.State;
import dev.hearsay.api.internal.LocalState;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.cluster.Operator.Stop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OperatorTest implements OneSeed {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final List<Integer> started = new ArrayList<>();

    private static SimulatedClusters deployment(long seed) {
        SimulatedClusters clusters = SimulatedClusters.of(5)
                .seed(seed)
                .durable()
                .seeds(0, 1, 2, 3, 4)
                .start();
        clusters.await(clusters.cluster(0).ready(), MINUTE);
        clusters.await(counter(clusters, 0).add(7), MINUTE);
        return clusters.run(MINUTE);
    }

    private static State.SharedCounter counter(SimulatedClusters clusters, int node) {
        return clusters.cluster(node).state().counter("c");
    }

    @ParameterizedTest
    @EnumSource
    void a_rolling_restart_goes_through_all_machines_in_groups(Stop how) {
        SimulatedClusters clusters = deployment(seed());
        List<Long> running = new ArrayList<>();
        new Operator(
                        clusters,
                        node -> running.add(clusters.simulation().nodes().stream()
                                .filter(SimNode::isUp)
                                .count()))
                .rollingRestart(2, how);
        assertEquals(List.of(4L, 5L, 4L, 5L, 5L), running);
    }

    @Seeded(10)
    void a_rolling_restart_stops_a_member_only_when_the_last_one_is_ready(long seed) {
        try (var clusters = SimulatedClusters.of(3)
                .seed(seed)
                .seeds(0, 1, 2)
                .bootstrapWaits()
                .loss(0.03)
                .start()) {
            clusters.run(Duration.ofSeconds(20));
            new Operator(clusters, node -> assertTrue(node == 0 || isReady(clusters, node - 1)))
                    .rollingRestart(1, Stop.KILL);
            assertTrue(isReady(clusters, 2));
        }
    }

    private static boolean isReady(SimulatedClusters clusters, int node) {
        return clusters.cluster(node).ready().isDone();
    }

    @Seeded(3)
    void the_seed_decides_the_order_of_a_full_restart(RandomSeeds seeds) {
        Set<List<Integer>> orders = new HashSet<>();
        for (long seed : seeds) {
            started.clear();
            SimulatedClusters clusters = deployment(seed);
            new Operator(clusters, started::add).fullRestart(Stop.KILL, Duration.ofDays(3), Duration.ofSeconds(2));
            assertEquals(Set.of(0, 1, 2, 3, 4), Set.copyOf(started));
            assertEquals(7, counter(clusters, 4).value());
            orders.add(List.copyOf(started));
        }
        assertTrue(orders.size() > 1, orders::toString);
    }

    @Test
    void a_deployment_scales_to_zero_and_back_and_a_new_machine_begins_empty() {
        SimulatedClusters clusters = deployment(seed());
        Operator operator = new Operator(clusters, started::add).scaleTo(0, Stop.LEAVE);
        assertTrue(clusters.simulation().nodes().stream().allMatch(SimNode::hasLeft));
        operator.scaleTo(2, Stop.LEAVE).replace(1);
        assertEquals(List.of(0, 1, 1), started);
        assertFalse(clusters.simulation().node(2).isUp());
        assertEquals(0, LocalState.of(clusters.cluster(1)).snapshot().counter("c"));
        clusters.await(() -> counter(clusters, 1).value() == 7, MINUTE);
    }
}
