package dev.hearsay.agent.log;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.service.Service;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import dev.hearsay.sim.junit.SimulatedTest;
import java.util.List;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A map lacks members for a while at healthy starts and stops. Only a lasting lack is a warning. */
class PartitionWarningsTest {
    @RegisterExtension
    final CapturedWarnings lines = new CapturedWarnings("dev.hearsay.node.partition");

    @SimulatedTest(nodes = 2, seeds = 1)
    void slowStartAndEarlyStopLogNothing(SimulatedClustersBuilder builder) {
        SimulatedClusters clusters = builder.start();
        Cluster member = clusters.cluster(0);
        Cluster.Subscription starting = member.lifecycle().hold();
        member.partitions().amongService("carts").build();
        clusters.run(ofSeconds(20));
        starting.close();
        clusters.run(ofSeconds(2)).await(member.services().register(Service.of("carts", 80)), ofSeconds(1));
        clusters.run(ofSeconds(5)).await(member.services().deregister("carts"), ofSeconds(1));
        clusters.run(ofSeconds(10)).await(member.shutdown(), ofSeconds(30));
        assertEquals(List.of(), lines.list);
    }

    @SimulatedTest(nodes = 2, seeds = 1)
    void firstMemberDoesNotWarnOfReplicasThatAreStarting(SimulatedClustersBuilder builder) {
        SimulatedClusters clusters = builder.start();
        clusters.cluster(0).partitions().replicas(2).noLoadLimit().build();
        clusters.run(ofSeconds(5)).cluster(1).seeds(Seeds.of("n0"));
        clusters.run(ofSeconds(50));
        assertEquals(List.of(), lines.list);
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    void mapThatStaysEmptyIsOneWarning(SimulatedClustersBuilder builder) {
        SimulatedClusters clusters = builder.start();
        clusters.cluster(0).partitions().amongService("carts").build();
        clusters.run(ofSeconds(100));
        assertEquals(1, lines.list.size());
        assertTrue(lines.list.get(0).getFormattedMessage().contains("an instance of the service 'carts'"));
    }
}
