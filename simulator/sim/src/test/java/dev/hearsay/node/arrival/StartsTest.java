package dev.hearsay.node.arrival;

import static dev.hearsay.node.arrival.Deployment.Outcome.READY;
import static dev.hearsay.node.arrival.Deployment.Outcome.WAITS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Seeds;
import dev.hearsay.node.arrival.Deployment.Outcome;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the usual deployments see with the default settings. See {@link Deployment} for the names in DNS. */
class StartsTest implements OneSeed {
    /**
     * Members start one at a time, a minute apart. "Needs" is how many run when the first is ready. After the power cut,
     * member 0 boots first, with or without its state file.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # deployment                 | members | seeds       | first start needs | file of 0 | power cut needs | then
            laptop                       | 2       | n0,n1       | 1                 | true      | 1               | READY
            laptop                       | 2       | n0,n1       | 1                 | false     | 1               | EMPTY
            lone member without seeds    | 1       |             | 1                 | true      | 1               | READY
            lone member, its own seed    | 1       | n0          | 1                 | true      | 1               | READY
            pair                         | 2       | n0,n1       | 2                 | false     | 2               | READY
            three hosts                  | 3       | n0,n1,n2    | 2                 | false     | 2               | READY
            Compose, three services      | 3       | s0,s1,s2    | 2                 | false     | 2               | READY
            Compose, replicas            | 3       | pods        | 1                 | true      | 1               | READY
            StatefulSet, headless name   | 3       | pods        | 1                 | true      | 1               | READY
            StatefulSet, headless name   | 3       | pods        | 1                 | false     | 1               | EMPTY
            StatefulSet, a seed per pod  | 5       | s0,s1,s2,s3,s4 | 3              | false     | 3               | READY
            """)
    void firstStartRestartAndPowerCut(
            String name, int members, String seeds, int firstNeeds, boolean keepsFile, int laterNeeds, Outcome then) {
        Deployment deployment = new Deployment(
                SimulatedClusters.of(members).seed(seed()).durable(machine -> machine > 0 || keepsFile),
                Bootstrap.AUTO,
                name.equals("laptop"));
        String list = seeds == null ? "" : seeds;

        assertEquals(firstNeeds, startInTurn(deployment, members, list), "first start");
        deployment.write();

        for (int machine = 0; machine < members; machine++) {
            assertEquals(
                    READY,
                    deployment.stop(machine).after(3).start(machine, list).outcome(),
                    "restart");
        }

        IntStream.range(0, members).forEach(deployment::powerOff);
        assertEquals(laterNeeds, startInTurn(deployment.after(120), members, list), "power cut");
        assertEquals(then, deployment.outcome());
    }

    private static int startInTurn(Deployment deployment, int members, String seeds) {
        int waited = 0;
        for (int machine = 0; machine < members; machine++) {
            waited += deployment.start(machine, seeds).outcome() == WAITS ? 1 : 0;
        }
        return waited + 1;
    }

    /** Machine 2 refuses connections, like a load balancer without a ready member. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            laptop with production seeds | shop-gossip | 0 of 1 have. It waits for shop-gossip. | On a laptop, set no seeds
            OrderedReady                 | s0,s1,s2    | 1 of 3 have. It waits for s1, s2.      | podManagementPolicy Parallel
            load balancer                | n2          | 0 of 1 have. It waits for n2           | once with bootstrap always
            pair                         | n0,n1       | 1 of 2 have. It waits for n1           | remove it from the seeds
            """)
    void waitingMemberSaysForWhomAndWhatEndsTheWait(String name, String seeds, String whom, String remedy) {
        Deployment deployment = new Deployment(SimulatedClusters.of(3).seed(seed()), Bootstrap.AUTO);
        assertEquals(WAITS, deployment.start(0, seeds).after(600).outcome());
        Cluster member = deployment.clusters.cluster(0);
        String reason = member.lifecycle().reason();
        assertTrue(reason.contains(whom) && reason.contains(remedy), reason);
        assertTrue(member.stats().containsKey("hearsay.condition_join_refused"));

        member.lifecycle().bootstrap(Bootstrap.ALWAYS);
        assertEquals(READY, deployment.outcome());
    }

    @Test
    void majorityWaitsWhileASeedCannotBeLookedUp() {
        SimulatedClusters clusters =
                SimulatedClusters.of(3).seed(seed()).bootstrapWaits().start();
        for (int machine = 0; machine < 2; machine++) {
            clusters.failLookups(machine, true);
            clusters.cluster(machine).seeds(Seeds.of(clusters.address(0), clusters.address(1), "n2"));
        }
        clusters.run(Duration.ofMinutes(1));
        assertFalse(clusters.cluster(0).ready().isDone(), "a member is ready while DNS fails");
    }

    @Test
    void singleJoinCountsItsAddressesUnlessItFails() {
        SimulatedClusters clusters = SimulatedClusters.of(4)
                .seed(seed())
                .bootstrapWaits()
                .start()
                .crash(2)
                .crash(3);
        var _ = clusters.cluster(0).join("n0", "n2", "n3");
        var _ = clusters.cluster(1).join("n2", "n3");
        clusters.run(Duration.ofMinutes(10));
        assertFalse(clusters.cluster(0).ready().isDone());
        assertTrue(clusters.cluster(1).ready().isDone());
    }
}
