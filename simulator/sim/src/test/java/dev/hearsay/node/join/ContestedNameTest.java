package dev.hearsay.node.join;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContestedNameTest implements OneSeed {
    private static final RequestType<String, String> WHO = RequestType.of("who", Codec.TEXT, Codec.TEXT);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void duplicateThatHasEndedDoesNotInheritTheName(boolean holderLeaves) {
        SimulatedClusters pool =
                SimulatedClusters.of(5).seed(seed()).seeds(0, 2).start().run(ofSeconds(70));
        pool.await(pool.terminate(4), ofSeconds(40));
        var own = pool.cluster(1).self().address();
        pool.run(ofSeconds(5)).restartAs(4, 1).seeds(Seeds.of("n2"));
        pool.run(ofSeconds(30)).crash(4).run(ofSeconds(15));
        var _ = holderLeaves ? pool.terminate(1) : pool.crash(1);
        pool.run(ofSeconds(30));

        for (int observer : List.of(0, 2, 3)) {
            ClusterMember listed = pool.cluster(observer).member("n1").orElseThrow();
            assertEquals(own, listed.address());
            assertEquals(holderLeaves ? Status.LEFT : Status.FAILED, listed.status());
        }
    }

    @Test
    void requestReachesTheHolderOfANameAfterASecondProcessHasConnected() {
        SimulatedClusters clusters =
                SimulatedClusters.of(3).seed(seed()).together().start().crash(2).run(ofSeconds(30));
        clusters.cluster(0).onRequest(WHO, request -> "holder");
        Cluster duplicate = clusters.restartAs(2, 0);
        duplicate.onRequest(WHO, request -> "duplicate");
        duplicate.seeds(Seeds.of("n1"));
        clusters.run(ofSeconds(2));

        assertEquals("holder", clusters.await(clusters.cluster(1).request("n0", WHO, ""), ofSeconds(10)));
    }
}
