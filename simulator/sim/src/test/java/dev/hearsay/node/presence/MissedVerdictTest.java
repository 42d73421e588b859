package dev.hearsay.node.presence;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** n2 dies while n1 is cut off, so nobody is left to confirm n1's suspicion. */
class MissedVerdictTest {
    /** An unconfirmed suspicion ends about 15 s after the cut among 4 members, and over 40 s after it among 12. */
    @Seeded(10)
    @ParameterizedTest
    @CsvSource({"4, false", "4, true", "12, false", "12, true"})
    void returningMemberNeedsNoConfirmationOfADeathThatTheOthersList(
            int members, boolean powerLoss, RandomSeeds seeds) {
        for (long seed : seeds) {
            try (SimulatedClusters sim =
                    SimulatedClusters.of(members).seed(seed).together().start()) {
                sim.run(ofSeconds(60)).isolate(1).run(ofSeconds(2));
                (powerLoss ? sim.powerOff(2) : sim.crash(2)).run(ofSeconds(10));

                sim.heal().run(ofSeconds(12));

                assertEquals(
                        Status.FAILED, sim.cluster(1).member("n2").orElseThrow().status());
            }
        }
    }
}
