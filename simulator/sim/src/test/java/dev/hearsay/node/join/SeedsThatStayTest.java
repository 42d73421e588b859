package dev.hearsay.node.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.JoinResult;
import dev.hearsay.api.Seeds;
import dev.hearsay.core.Config;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Seeds that are asked until they have done their job, over hours. */
class SeedsThatStayTest implements OneSeed {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static final Config FORGETFUL =
            Config.lan().toBuilder().reapFailedAfter(Duration.ofMinutes(5)).build();

    /** Two halves that have given each other up, and then forgotten. */
    private SimulatedClusters halves(boolean seeds) {
        SimulatedClusters clusters =
                SimulatedClusters.of(4).seed(seed()).config(FORGETFUL).start().joinAll(MINUTE);
        if (seeds) {
            clusters.clusters().forEach(cluster -> cluster.seeds(Seeds.of(clusters.address(0), clusters.address(3))));
        }
        clusters.isolate(2, 3);
        clusters.await(
                () -> clusters.clusters().stream()
                        .allMatch(cluster -> cluster.members().size() == 2),
                Duration.ofMinutes(10));
        clusters.heal();
        return clusters;
    }

    @Test
    void a_partition_that_outlived_the_memory_of_the_dead_heals() {
        halves(true).awaitAgreement(Duration.ofMinutes(2));
    }

    @Test
    void without_seeds_it_lasts() {
        SimulatedClusters clusters = halves(false);
        clusters.run(Duration.ofHours(1));
        assertEquals(2, clusters.cluster(0).members().size());
    }

    @Test
    void a_node_asks_each_five_seconds_while_it_is_alone_and_each_minute_in_company() {
        SimulatedClusters clusters = SimulatedClusters.of(3).seed(seed()).start();
        List<Duration> asked = new ArrayList<>();
        Cluster node = clusters.cluster(0);
        clusters.crash(1).crash(2);

        node.seeds(new Seeds(
                List.of(clusters.address(0), clusters.address(1)),
                Seeds.WHILE_ALONE,
                false,
                result -> asked.add(clusters.now())));
        clusters.run(MINUTE);
        int alone = asked.size();
        assertTrue(alone >= 9 && alone <= 17, () -> "asked at " + asked);

        clusters.restart(1);
        clusters.await(() -> node.members().size() == 2, Duration.ofSeconds(20));
        asked.clear();
        clusters.run(Duration.ofMinutes(10));
        assertTrue(asked.size() >= 8 && asked.size() <= 14, () -> "asked at " + asked);
    }

    @Test
    void who_is_left_alone_does_not_wait_a_minute() {
        SimulatedClusters clusters = SimulatedClusters.of(3).seed(seed()).start();
        clusters.crash(2);
        Cluster node = clusters.cluster(0);
        node.seeds(Seeds.of(clusters.address(1), clusters.address(2)));
        clusters.await(() -> node.members().size() == 2, MINUTE);

        clusters.crash(1);
        clusters.await(() -> node.member("n1").orElseThrow().status() == Status.FAILED, MINUTE);
        clusters.restart(2);

        clusters.await(() -> node.member("n2").isPresent(), Duration.ofSeconds(10));
    }

    @Test
    void live_members_are_not_asked_again() {
        SimulatedClusters clusters =
                SimulatedClusters.of(3).seed(seed()).start().joinAll(MINUTE);
        List<JoinResult> asked = new ArrayList<>();
        clusters.cluster(0)
                .seeds(new Seeds(
                        List.of(clusters.address(1), clusters.address(2)), Seeds.WHILE_ALONE, false, asked::add));
        clusters.run(Duration.ofMinutes(5));

        assertTrue(asked.size() > 3, asked::toString);
        assertTrue(asked.stream().allMatch(result -> result.seeds().isEmpty()), asked::toString);
    }

    @Test
    void who_has_left_looks_for_nobody() {
        SimulatedClusters clusters = SimulatedClusters.of(3).seed(seed()).start();
        List<Duration> asked = new ArrayList<>();
        Cluster node = clusters.cluster(0);
        node.seeds(
                new Seeds(List.of(clusters.address(1)), Seeds.WHILE_ALONE, false, result -> asked.add(clusters.now())));
        clusters.await(() -> !asked.isEmpty(), MINUTE);

        clusters.await(node.leave(), MINUTE);
        asked.clear();
        clusters.run(Duration.ofMinutes(5));

        assertEquals(List.of(), asked);
    }

    @Test
    void many_seeds_that_are_gone_do_not_keep_one_that_answers_waiting_and_most_of_the_live_ones_are_not_asked() {
        SimulatedClusters clusters = SimulatedClusters.of(40).seed(seed()).start();
        List<String> addresses = new ArrayList<>();
        for (int i = 1; i < 40; i++) {
            addresses.add(clusters.address(i));
        }
        for (int i = 2; i < 40; i++) {
            clusters.await(clusters.cluster(i).join(clusters.address(1)), MINUTE);
        }
        List<JoinResult> asked = new ArrayList<>();
        clusters.cluster(0).seeds(new Seeds(addresses, Seeds.WHILE_ALONE, false, asked::add));
        clusters.await(() -> !asked.isEmpty(), MINUTE);
        int tried = asked.get(0).seeds().size();
        assertTrue(tried <= 6, () -> "tried " + tried);

        for (int i = 1; i < 39; i++) {
            clusters.crash(i);
        }
        Cluster again = clusters.crash(0).restart(0);
        again.seeds(Seeds.of(addresses));
        clusters.await(() -> again.member("n39").isPresent(), Duration.ofSeconds(20));
    }
}
