package dev.hearsay.agent.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.service.Service;
import dev.hearsay.sim.cluster.SimulatedClusters;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponseCode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The names of the members beyond a split, at a member that has restarted since, and so does not list them. */
class LostNodesTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @Test
    void aRestartedMemberAnswersLikeItsNeighbor() {
        SimulatedClusters pool = SimulatedClusters.of(5).seed(1).together().start();
        pool.await(pool.cluster(2).services().register(Service.of("web", 80)), MINUTE);
        pool.run(MINUTE).partition(List.of(0, 1), List.of(2, 3, 4)).run(MINUTE);
        pool.await(pool.terminate(0), MINUTE);
        Cluster restarted = pool.restart(0);
        restarted.seeds(Seeds.of(pool.address(1)));
        pool.await(restarted.ready(), MINUTE);
        Zone zone = zone(restarted);
        Zone neighbor = zone(pool.cluster(1));

        for (String name : List.of("n2.node", "n3.node.dc1", "web.service")) {
            assertEquals(DnsResponseCode.NOERROR, ask(zone, name).code(), name);
            assertEquals(ask(neighbor, name).records(), ask(zone, name).records(), name);
        }
        assertEquals(DnsResponseCode.NXDOMAIN, ask(zone, "n9.node").code());

        pool.await(restarted.forceLeave("n3", false), MINUTE);
        pool.run(MINUTE);
        assertEquals(DnsResponseCode.NXDOMAIN, ask(zone, "n3.node").code());
    }

    private static Zone zone(Cluster cluster) {
        return new Zone(cluster, new Naming("consul", "dc1"), () -> new DnsOptions(false, 0, 0));
    }

    private static Answer ask(Zone zone, String name) {
        return zone.answer(
                DnsNames.canonical(name + ".consul"), name.endsWith("service") ? DnsRecordType.SRV : DnsRecordType.A);
    }
}
