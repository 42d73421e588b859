package dev.hearsay.node.link;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.detector.TcpPeers;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Cut;
import dev.hearsay.sim.Simulation;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DeadProxyTest implements OneSeed {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @Seeded(value = 10, full = 200)
    void aProxyThatIsDownForTenSecondsGivesNoPartitionASecondHolder(long seed) {
        SimulatedClusters pool =
                SimulatedClusters.of(2 + (int) (seed % 4)).seed(seed).together().start();
        pool.simulation().tcp().enable(true);
        List<Integer> held = new ArrayList<>();
        List<Integer> doubled = new ArrayList<>();
        pool.clusters()
                .forEach(node -> node.partitions()
                        .amongAll()
                        .onConflictKeepOlder()
                        .count(9)
                        .onAcquire((partition, state) -> (held.contains(partition) ? doubled : held).add(partition))
                        .onRelease(partition -> {
                            held.remove(Integer.valueOf(partition));
                            return new byte[1];
                        })
                        .build());
        pool.run(MINUTE);
        Cut proxy = pool.simulation().tcp().killProxy(1);
        pool.run(Duration.ofSeconds(2));
        pool.simulation()
                .nodes()
                .forEach(node -> assertEquals(pool.size(), node.members().live(), "an early verdict"));
        pool.run(Duration.ofSeconds(8));
        proxy.heal();
        pool.run(MINUTE);
        assertEquals(List.of(), doubled);
        assertEquals(9, held.size());
    }

    @Test
    void withoutProxiesAKillIsNoticedWithinHalfASecondAlthoughUdpIsBlocked() {
        Simulation sim =
                SimulatedClusters.of(20).seed(seed()).together().start().simulation();
        sim.tcp().enable(false);
        sim.cuts().packets(sim.nodes(), sim.nodes());
        sim.run(MINUTE).crash(3).awaitAllSee(19, Duration.ofMillis(500));
    }

    @Test
    void aLargeClusterClosesIdleConnections() {
        Simulation sim = Simulation.of(TcpPeers.KEPT + 30)
                .seed(seed())
                .warm()
                .unchecked()
                .start();
        sim.tcp().enable(false);
        assertEquals(TcpPeers.KEPT, sim.run(MINUTE.multipliedBy(4)).tcp().connections(0));
    }
}
