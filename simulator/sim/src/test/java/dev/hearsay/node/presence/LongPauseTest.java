package dev.hearsay.node.presence;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** n1 is paused for so long that the others stop gossiping to it. */
class LongPauseTest {
    @Seeded(5)
    @ParameterizedTest(name = "{0} members, power lost: {1}")
    @CsvSource({"3, false", "3, true", "12, false", "12, true"})
    void resumedMemberSoonLearnsOfADeathThatItHasMissed(int members, boolean powerLost, RandomSeeds seeds) {
        for (long seed : seeds) {
            SimulatedClusters sim =
                    SimulatedClusters.of(members).seed(seed).together().start();
            sim.run(ofSeconds(60)).pause(1).run(ofSeconds(50));
            (powerLost ? sim.powerOff(2) : sim.crash(2)).run(ofSeconds(40));

            sim.resume(1).run(ofSeconds(10));

            assertEquals(
                    Status.FAILED, sim.cluster(1).member("n2").orElseThrow().status());
            assertEquals(
                    members - 1,
                    sim.cluster(1).members().stream()
                            .filter(member -> member.status() == Status.ALIVE)
                            .count());
        }
    }
}
