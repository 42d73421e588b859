package dev.hearsay.node.join;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.sim.cluster.SimulatedClusters;
import org.junit.jupiter.api.Test;

class ContestedNameTest {
    private static final RequestType<String, String> WHO = RequestType.of("who", Codec.TEXT, Codec.TEXT);

    @Test
    void requestReachesTheHolderOfANameAfterASecondProcessHasConnected() {
        SimulatedClusters clusters =
                SimulatedClusters.of(3).together().start().crash(2).run(ofSeconds(30));
        clusters.cluster(0).onRequest(WHO, request -> "holder");
        Cluster duplicate = clusters.restartAs(2, 0);
        duplicate.onRequest(WHO, request -> "duplicate");
        duplicate.seeds(Seeds.of("n1"));
        clusters.run(ofSeconds(2));

        assertEquals("holder", clusters.await(clusters.cluster(1).request("n0", WHO, ""), ofSeconds(10)));
    }
}
