package dev.hearsay.node.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With default settings, shared state survives cold starts and long absences, and deleted keys stay deleted. */
@Tag("slow")
class StateSurvivesTest implements OneSeed {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final int KEYS = 100;

    @ParameterizedTest
    @ValueSource(strings = {"PT10S", "PT65M", "P8D"})
    void a_store_keeps_its_keys_however_long_empty_members_ran_without_it(Duration without) {
        SimulatedClusters clusters =
                SimulatedClusters.of(4).seed(seed()).durable().start();
        clusters.crash(2).crash(3);
        for (int i = 0; i < KEYS; i++) {
            clusters.await(map(clusters, 0).put("k" + i, "v"), MINUTE);
        }
        clusters.await(clusters.cluster(1).join("n0"), MINUTE);
        clusters.run(Duration.ofSeconds(10)).crash(0).crash(1).run(Duration.ofHours(3));

        clusters.restart(2);
        clusters.await(clusters.restart(3).join("n2"), MINUTE);
        clusters.run(Duration.ofSeconds(2));
        // The empty members have a tombstone to drop, and so a horizon.
        clusters.await(map(clusters, 2).put("in use", "v"), MINUTE);
        clusters.await(map(clusters, 2).remove("in use"), MINUTE);
        clusters.run(without);
        clusters.await(clusters.restart(0).join("n2"), MINUTE);
        clusters.run(MINUTE);

        for (int node : List.of(0, 2, 3)) {
            assertEquals(KEYS, map(clusters, node).size(), "n" + node);
        }
        clusters.crash(0).restart(0);
        assertEquals(KEYS, map(clusters.run(Duration.ofMillis(10)), 0).size(), "on disk");
    }

    @Test
    void what_one_side_of_a_long_split_wrote_survives_a_deploy_of_the_other() {
        SimulatedClusters clusters =
                SimulatedClusters.of(4).seed(seed()).durable().start().joinAll(MINUTE);
        clusters.await(map(clusters, 0).put("old", "v"), MINUTE);
        clusters.run(MINUTE).partition(List.of(0, 1), List.of(2, 3)).run(MINUTE);
        clusters.await(map(clusters, 2).put("written apart", "v"), MINUTE);
        clusters.await(clusters.cluster(2).state().counter("c").add(7), MINUTE);
        for (int node = 0; node < 2; node++) {
            clusters.await(clusters.crash(node).restart(node).join("n" + (1 - node)), MINUTE);
            clusters.run(MINUTE);
        }

        clusters.run(Duration.ofHours(3)).heal().awaitAgreement(Duration.ofMinutes(10));
        clusters.run(MINUTE);

        for (int node = 0; node < 4; node++) {
            assertEquals(
                    Map.of("old", "v", "written apart", "v"),
                    map(clusters, node).all());
            assertEquals(7, clusters.cluster(node).state().counter("c").value());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 27})
    void a_deleted_key_stays_deleted_when_its_killed_writer_returns(int hours) {
        SimulatedClusters clusters =
                SimulatedClusters.of(3).seed(seed()).durable().start().joinAll(MINUTE);
        clusters.run(Duration.ofSeconds(10)).await(map(clusters, 2).put("revoked", "v"), MINUTE);
        clusters.run(Duration.ofMillis(50)).crash(2).run(MINUTE);
        assertTrue(clusters.await(map(clusters, 0).remove("revoked"), MINUTE));
        clusters.await(clusters.cluster(0).forceLeave("n2", false), MINUTE);

        clusters.await(clusters.run(Duration.ofHours(hours)).restart(2).join("n0"), MINUTE);
        clusters.run(MINUTE);

        for (int node = 0; node < 3; node++) {
            assertEquals(Map.of(), map(clusters, node).all());
        }
    }

    @Test
    void a_deleted_key_stays_deleted_when_the_whole_cluster_was_off_for_a_month() {
        SimulatedClusters clusters =
                SimulatedClusters.of(3).seed(seed()).durable().start().joinAll(MINUTE);
        clusters.await(map(clusters, 2).put("revoked", "v"), MINUTE);
        clusters.run(MINUTE).crash(2).run(MINUTE);
        assertTrue(clusters.await(map(clusters, 0).remove("revoked"), MINUTE));
        clusters.run(MINUTE).crash(0).crash(1).run(Duration.ofDays(30));

        clusters.restart(0);
        clusters.await(clusters.restart(1).join("n0"), MINUTE);
        clusters.await(clusters.run(Duration.ofMinutes(30)).restart(2).join("n0"), MINUTE);

        assertEquals(Map.of(), map(clusters.run(MINUTE), 2).all());
    }

    private static State.SharedMap<String> map(SimulatedClusters clusters, int node) {
        return clusters.cluster(node).state().map("kv", Codec.TEXT);
    }
}
