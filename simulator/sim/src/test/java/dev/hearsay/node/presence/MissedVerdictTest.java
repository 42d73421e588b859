package dev.hearsay.node.presence;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.sim.cluster.SimulatedClusters;
import org.junit.jupiter.api.Test;

/** n2 crashes while n1 is cut off, so nobody is left to confirm n1's suspicion. */
class MissedVerdictTest {
    /** The longest suspicion among 12 members ends over 40 s after the cut. */
    @Test
    void returningMemberGivesUpAProcessThatIsGoneWithoutAConfirmation() {
        for (int seed = 1; seed <= 10; seed++) {
            SimulatedClusters sim =
                    SimulatedClusters.of(12).seed(seed).together().start();
            sim.run(ofSeconds(60)).isolate(1).run(ofSeconds(2)).crash(2).run(ofSeconds(10));

            sim.heal().run(ofSeconds(20));

            assertEquals(
                    Status.FAILED, sim.cluster(1).member("n2").orElseThrow().status(), "seed " + seed);
        }
    }
}
