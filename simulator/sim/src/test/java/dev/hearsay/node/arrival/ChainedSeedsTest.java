package dev.hearsay.node.arrival;

import static dev.hearsay.node.arrival.Deployment.Outcome.READY;
import static dev.hearsay.node.arrival.Deployment.Outcome.WAITS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.node.arrival.Deployment.Outcome;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members with different seeds, which lead to the first member only through each other. */
class ChainedSeedsTest implements OneSeed {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            n0 n0 n1 n2                         |  4 | false
            n0 n0 n1 n2                         | 20 | false
            n0 n0 n1 n2                         | 20 | true
            n0 n0 n1 n2 n3 n4                   | 60 | false
            n0 n0 n1 n1 n2 n2 n3                | 20 | true
            n0 n0 n1 n2 n3 n4 n5 n6 n7 n8 n9 n9 | 20 | false
            n0 n0 n1 n2 n3,n4                   | 20 | false
            n0 n0,n1 n1,n2 n2,n3                | 20 | false
            n0 n0,n1 n1,n2 n2,n3                | 20 | true
            n0 n0,n1 n1,n2 n2,n3 n3,n4 n4,n5    | 20 | false
            n1 n0                               | 20 | false
            n3 n0 n1 n2                         | 20 | true
            n1,n2 n0,n2 n0,n1                   | 20 | false
            """)
    void membersThatStartLastFirstFormOneCluster(String seeds, int secondsApart, boolean machinesAreOff) {
        String[] seedsOf = seeds.split(" ", -1);
        Deployment deployment =
                new Deployment(SimulatedClusters.of(seedsOf.length).seed(seed()), Bootstrap.AUTO);
        if (machinesAreOff) {
            IntStream.range(0, seedsOf.length)
                    .forEach(machine -> deployment.start(machine, "nowhere").powerOff(machine));
        }

        for (int machine = seedsOf.length - 1; machine >= 0; machine--) {
            deployment.after(secondsApart).start(machine, seedsOf[machine]);
        }

        assertEquals(READY, deployment.outcome());
        deployment.after(2);
        for (int machine = 0; machine < seedsOf.length; machine++) {
            assertEquals(
                    seedsOf.length,
                    deployment.clusters.cluster(machine).liveMembers().size());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            n1       | n2
            n0,n1,n2 | n2
            n0,n1,n3 | n2
            n1       | n2,n3
            """)
    void aChainThatIsCutOffFromItsClusterWaits(String seeds, String seedsOfNext) {
        Deployment deployment = new Deployment(SimulatedClusters.of(4).seed(seed()), Bootstrap.AUTO).form(2, "n0");

        deployment.isolate(2, 3).start(2, seeds).start(3, seedsOfNext);

        assertEquals(WAITS, deployment.outcome());
        String reason = deployment.clusters.cluster(3).lifecycle().reason();
        assertTrue(reason.contains("a member that waits for its own seeds"), reason);
        assertEquals(READY, deployment.heal().outcome());
    }

    @Test
    void aClientThatListsItselfAndACutOffSeedWaits() {
        aChainThatIsCutOffFromItsClusterWaits("n0,n1,n2", "n2,n3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            n0       | 1 | READY
            n0,n1,n2 | 3 | READY
            n0,n1    | 2 | WAITS
            """)
    void aClientThatLacksItsMajorityTakesOneAnswerAway(String seeds, int running, Outcome outcome) {
        Deployment deployment = new Deployment(SimulatedClusters.of(4).seed(seed()), Bootstrap.AUTO);

        deployment.start(3, "n0,nowhere,elsewhere").after(20).start(0, seeds).after(20);
        IntStream.range(1, running).forEach(machine -> deployment.start(machine, seeds));

        assertEquals(outcome, deployment.outcome());
        assertEquals(READY, deployment.stop(3).outcome());
    }

    @Test
    void aJobThatLacksItsMajorityHoldsNobodyUp() {
        Deployment deployment = new Deployment(SimulatedClusters.of(4).seed(seed()), Bootstrap.AUTO);
        deployment.start(3, "n0,n2").clusters.cluster(3).lifecycle().bootstrap(Bootstrap.NEVER);

        deployment.after(20).start(0, "n0,n1,n2").after(20).start(1, "n0,n1,n2");

        assertEquals(READY, deployment.outcome());
    }

    @Test
    void aSeedWithWrongSeedsDoesNotHoldUpTheOtherSeeds() {
        Deployment deployment = new Deployment(SimulatedClusters.of(4).seed(seed()), Bootstrap.AUTO);

        deployment.start(0, "nowhere").after(20);
        IntStream.range(1, 4).forEach(machine -> deployment.start(machine, "n0,n1,n2"));

        assertEquals(READY, deployment.outcome());
    }
}
