package dev.hearsay.node.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.JoinResult;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JoinedTest implements OneSeed {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final SimulatedClusters clusters =
            SimulatedClusters.of(2).seed(seed()).seeds(0).start();

    @Test
    void aNodeThatIsItsOnlySeedWaitsForNobody() {
        Cluster first = clusters.crash(1).crash(0).restart(0);

        clusters.await(first.ready(), Duration.ofSeconds(1));

        assertEquals(List.of(first.self()), first.liveMembers());
    }

    @Test
    void aJoinThroughItselfOrAFailureInCompanyLeavesItReady() {
        SimulatedClusters three = SimulatedClusters.of(3).seed(seed()).start().crash(2);
        for (String seed : List.of("n0", "n1", "n2")) {
            three.await(three.cluster(0).join(seed), MINUTE);
            three.await(three.cluster(0).ready(), MINUTE);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aVoterIsNotReadyUntilItsJoinEnds(boolean succeeds) {
        SimulatedClusters voters =
                SimulatedClusters.of(3).seed(seed()).voters(0, 1, 2).start().pause(0);
        CompletableFuture<JoinResult> join = voters.cluster(1).join("n0");
        CompletableFuture<Void> ready = voters.cluster(1).leases().ready();
        voters.await(voters.cluster(2).leases().ready(), MINUTE);
        voters.run(Duration.ofSeconds(2));
        assertFalse(join.isDone() || ready.isDone());

        if (succeeds) {
            voters.resume(0);
        }
        assertEquals(succeeds ? 1 : 0, voters.await(join, MINUTE).contacted());
        voters.await(ready, Duration.ofSeconds(1));
    }
}
