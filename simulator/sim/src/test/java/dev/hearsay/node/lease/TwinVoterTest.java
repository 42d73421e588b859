package dev.hearsay.node.lease;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A second process with a voter's name gives no lease a second holder, in a cluster whose members reach each other. */
class TwinVoterTest implements OneSeed {
    private static final int VOTER = 2;
    private static final int TWIN = 3;

    private final List<Lease> held = new ArrayList<>();
    private SimulatedClusters clusters;
    private int overlaps;
    private int grants;

    @AfterEach
    void close() {
        clusters.close();
    }

    private Cluster startTwin(String... seeds) {
        Cluster twin = clusters.restartAs(TWIN, VOTER);
        twin.seeds(Seeds.of(seeds));
        return twin;
    }

    @ParameterizedTest
    @ValueSource(strings = {"n0", "n2", "n0 n1 n2"})
    void twinOfARunningVoter(String seeds) {
        clusters =
                SimulatedClusters.of(5).seed(seed()).together().voters(0, 1, 2).start();
        clusters.crash(TWIN).run(ofSeconds(30));
        startTwin(seeds.split(" "));
        assertOneHolderAtATime();
    }

    @Test
    void twinOfTheOnlyVoter() {
        clusters = SimulatedClusters.of(4).seed(seed()).together().voters(VOTER).start();
        clusters.crash(TWIN).run(ofSeconds(30));
        startTwin("n0");
        assertOneHolderAtATime();
    }

    @Test
    void twinsThatJoinThroughDifferentVotersAtOnce() {
        clusters = SimulatedClusters.of(5).seed(seed()).voters(0, 1, 2).start();
        clusters.crash(VOTER).crash(TWIN);
        clusters.cluster(1).seeds(Seeds.of("n0"));
        clusters.cluster(4).seeds(Seeds.of("n0"));
        clusters.run(ofSeconds(10));
        clusters.restart(VOTER).seeds(Seeds.of("n0"));
        startTwin("n1");
        assertOneHolderAtATime();
    }

    private void assertOneHolderAtATime() {
        clusters.run(ofSeconds(6));
        for (int name = 0; name < 60; name++) {
            held.clear();
            for (int member = 0; member < clusters.size(); member++) {
                take(clusters.cluster(member), "job-" + name);
            }
            clusters.run(ofMillis(200));
            held.forEach(Lease::release);
        }
        assertEquals(0, overlaps);
        assertTrue(grants >= 50, grants + " grants");
    }

    private void take(Cluster member, String name) {
        var _ = member.leases()
                .tryHold(name, ofMillis(150))
                .thenAccept(result -> result.ifPresent(lease -> {
                    overlaps += held.stream().anyMatch(Lease::isHeld) ? 1 : 0;
                    grants++;
                    held.add(lease);
                }));
    }
}
