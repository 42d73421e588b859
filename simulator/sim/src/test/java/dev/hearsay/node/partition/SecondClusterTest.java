package dev.hearsay.node.partition;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.service.Service;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** New members have bootstrapped beside a running cluster. The last old member finds them and hands its partitions over. */
class SecondClusterTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final int PARTITIONS = 8;
    private static final int OLD_ORDERS = 10;
    private static final int NEW_ORDERS = 1;

    enum Setup {
        DEFAULTS,
        AMONG_SERVICE,
        MERGING
    }

    /** The number of orders by member and partition; -1 if the member does not hold the partition. */
    private final int[][] orders = new int[4][PARTITIONS];

    private SimulatedClusters clusters;

    @Seeded(4)
    @ParameterizedTest
    @EnumSource
    void partitionsSurviveAnUpdateWhileDnsListsOnlyTheNewMembers(Setup setup, RandomSeeds seeds) {
        for (long seed : seeds) {
            clusters = SimulatedClusters.of(4).seed(seed).start().dns(name -> List.of(0, 1));
            start(setup, "shop", 0, 1);
            clusters.run(MINUTE.multipliedBy(5)).dns(name -> List.of(2, 3));
            order(OLD_ORDERS, 0, 1);
            start(setup, "shop", 2, 3);
            clusters.run(ofSeconds(1));
            order(NEW_ORDERS, 2, 3);

            if (seed % 2 == 0) {
                stop(0, 1);
            } else {
                stop(0);
                stop(1);
            }

            assertOrders(OLD_ORDERS + (setup == Setup.MERGING ? NEW_ORDERS : 0), 2, 3);
        }
    }

    @Seeded(10)
    void partitionsSurviveARollingRestartWithASoleSeed(long seed) {
        clusters = SimulatedClusters.of(2).seed(seed).start();
        start(Setup.DEFAULTS, "n0", 0, 1);
        clusters.run(ofSeconds(10));
        order(OLD_ORDERS, 0, 1);

        stop(0);
        clusters.run(ofMillis(100 + (seed - 1) % 10 * 100)).restart(0);
        start(Setup.DEFAULTS, "n0", 0);
        clusters.await(clusters.cluster(0).ready(), MINUTE);
        stop(1);

        assertOrders(OLD_ORDERS, 0);
    }

    /** The other member is still waiting for an answer to the retry that it began during the outage. */
    @Seeded(20)
    void soleSeedThatRestartsJustAfterAnOutageIsFoundAgain(long seed) {
        clusters = SimulatedClusters.of(2).seed(seed).bootstrapWaits().start();
        start(Setup.DEFAULTS, "n0", 0, 1);
        clusters.run(ofSeconds(10));
        order(OLD_ORDERS, 0, 1);

        var report = clusters.isolate(0).cluster(0).shutdown();
        clusters.run(ofMillis(10_200 + (seed - 1) % 20 * 200)).heal();
        assertFalse(clusters.await(report, MINUTE).lostData());
        clusters.run(ofMillis(10)).exit(0);
        clusters.run(ofMillis(100)).restart(0);
        start(Setup.DEFAULTS, "n0", 0);
        clusters.await(clusters.cluster(0).ready(), MINUTE);

        assertEquals(2, clusters.cluster(0).members().size());
        assertOrders(OLD_ORDERS, 0, 1);
    }

    @Seeded
    void lastMemberWaitsOnlyBrieflyForASilentSeed(long seed) {
        clusters = SimulatedClusters.of(2).seed(seed).start().powerOff(1);
        start(Setup.DEFAULTS, "n0,n1", 0);
        clusters.run(MINUTE);

        assertTrue(clusters.await(clusters.cluster(0).shutdown(), ofSeconds(4)).lastMember());
    }

    private void start(Setup setup, String seeds, int... members) {
        for (int member : members) {
            Cluster cluster = clusters.cluster(member);
            cluster.seeds(Seeds.of(seeds));
            int[] held = orders[member];
            Arrays.fill(held, -1);
            Partitions.Builder builder = cluster.partitions()
                    .amongAll()
                    .onConflictKeepOlder()
                    .count(PARTITIONS)
                    .onAcquire((partition, state) -> held[partition] = state.length)
                    .onRelease(partition -> {
                        byte[] state = new byte[held[partition]];
                        held[partition] = -1;
                        return state;
                    });
            if (setup == Setup.AMONG_SERVICE) {
                var _ = cluster.services().register(Service.of("shop", 80));
                builder.amongService("shop");
            } else if (setup == Setup.MERGING) {
                builder.onConflict((older, newer) -> new byte[older.length + newer.length]);
            }
            builder.build();
        }
    }

    private void order(int count, int... members) {
        for (int member : members) {
            int[] held = orders[member];
            Arrays.setAll(held, partition -> held[partition] < 0 ? -1 : held[partition] + count);
        }
    }

    private void stop(int... members) {
        IntStream.of(members)
                .mapToObj(member -> clusters.cluster(member).shutdown())
                .toList()
                .forEach(report -> assertFalse(clusters.await(report, MINUTE).lostData()));
        IntStream.of(members).forEach(clusters.run(ofMillis(10))::exit);
    }

    private void assertOrders(int expected, int... members) {
        clusters.run(ofSeconds(5));
        IntStream.range(0, PARTITIONS)
                .forEach(partition -> assertEquals(
                        List.of(expected),
                        IntStream.of(members)
                                .mapToObj(member -> orders[member][partition])
                                .filter(count -> count >= 0)
                                .toList(),
                        "seed " + clusters.seed() + ", partition " + partition));
    }
}
