package dev.hearsay.node.shutdown;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.State;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A job starts, writes and leaves before its join has finished. n0 is a healthy seed, and n1 the job. */
class EarlyLeaveTest implements OneSeed {
    private static final Duration SOON = Duration.ofSeconds(3);
    private static final Duration SILENT_SEED = Duration.ofSeconds(12);

    private static State.SharedMap<String> orders(Cluster cluster) {
        return cluster.state().map("orders", Codec.TEXT);
    }

    @Seeded(40)
    @ParameterizedTest
    @ValueSource(strings = {"n0", "n2,n0"})
    void writeReachesTheSeed(String addresses, RandomSeeds seeds) {
        for (long seed : seeds) {
            SimulatedClusters pool = SimulatedClusters.of(3).seed(seed).start().powerOff(2);
            Cluster job = pool.cluster(1);
            job.seeds(Seeds.of(addresses));

            pool.await(orders(job).put("k", "paid"), SOON);
            pool.await(job.leave(), addresses.contains("n2") ? SILENT_SEED : SOON);
            pool.crash(1).run(SOON);

            assertEquals("paid", orders(pool.cluster(0)).get("k"));
        }
    }

    @Test
    void jobWithoutWritesDoesNotWaitForASilentSeed() {
        SimulatedClusters pool = SimulatedClusters.of(3).seed(seed()).start().powerOff(2);
        pool.cluster(1).seeds(Seeds.of("n2"));

        pool.await(pool.cluster(1).leave(), SOON);
    }

    @Seeded(20)
    void writeSurvivesTwoJobsThatMeetEachOtherFirst(long seed) {
        SimulatedClusters pool = SimulatedClusters.of(3).seed(seed).start();
        pool.pause(0).after(SOON, () -> pool.resume(0));
        pool.cluster(1).seeds(Seeds.of("n0,n2"));
        pool.cluster(2).seeds(Seeds.of("n0,n1"));
        pool.await(orders(pool.cluster(1)).put("k", "paid"), SOON);

        for (int job = 1; job <= 2; job++) {
            pool.await(pool.cluster(job).leave(), SILENT_SEED);
            pool.crash(job);
        }
        pool.run(SILENT_SEED);

        assertEquals("paid", orders(pool.cluster(0)).get("k"));
    }

    @Seeded(5)
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void memberThatStopsBeforeTheSeedsReplyIsListedAsLeft(boolean firstAttempt, RandomSeeds seeds) {
        for (long seed : seeds) {
            SimulatedClusters pool = SimulatedClusters.of(2)
                    .seed(seed)
                    .network(Network.fixed(Duration.ofMillis(100)))
                    .start()
                    .crash(0);
            pool.cluster(1).seeds(Seeds.of("n0"));
            if (!firstAttempt) {
                pool.run(SOON);
            }
            Cluster other = pool.restart(0);
            pool.await(() -> other.member("n1").isPresent(), SILENT_SEED);
            assertEquals(1, pool.cluster(1).members().size());

            pool.await(pool.cluster(1).shutdown(), SOON);
            pool.crash(1).run(SILENT_SEED);

            assertEquals(Status.LEFT, other.member("n1").orElseThrow().status());
        }
    }
}
