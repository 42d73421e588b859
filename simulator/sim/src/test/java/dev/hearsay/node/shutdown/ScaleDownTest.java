package dev.hearsay.node.shutdown;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;

class ScaleDownTest {
    @Seeded(30)
    void theLastTwoMembersFindACrashQuickly(long seed) {
        SimulatedClusters pool =
                SimulatedClusters.of(6).seed(seed).together().start().run(ofSeconds(3));
        for (int member = 3; member < 6; member++) {
            pool.await(pool.cluster(member).leave(), ofSeconds(30));
            pool.crash(member);
        }
        pool.crash(2).run(ofSeconds(4));
        for (int member = 0; member < 2; member++) {
            assertEquals(
                    ClusterMember.Status.FAILED,
                    pool.cluster(member).member("n2").orElseThrow().status());
        }
    }
}
