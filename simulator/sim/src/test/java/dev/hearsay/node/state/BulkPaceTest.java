package dev.hearsay.node.state;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.State;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.LinkAccess;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With the default settings, the link paces a load. The last member writes values of 64 kB, and awaits each. */
@Tag("slow")
class BulkPaceTest {
    private static final byte[] VALUE = new byte[64_000];

    /** The last column limits the time until all have the load, as a multiple of the time for one copy. */
    @ParameterizedTest
    @CsvSource({"3, 1000, 1000, 2", "40, 100, 400, 2.5", "5, 2, 60, 2"})
    void loadFollowsTheLinkCostsNoLeaseAndRaisesNoSuspicion(int members, int megabits, int values, double factor) {
        SimulatedClusters pool =
                SimulatedClusters.of(members).voters(0, 1, 2).together().start();
        pool.run(ofSeconds(10)).network(Network.lan().withBandwidth(megabits * 125_000L));
        Lease lease = pool.await(pool.cluster(members - 1).leases().hold("import"), ofMinutes(1));
        List<MemberEvent> events = new ArrayList<>();
        pool.clusters().forEach(each -> each.listen(events::add));

        long millis = load(pool, values).toMillis();
        pool.run(ofSeconds(10));

        assertTrue(lease.isHeld());
        assertEquals(List.of(), events);
        long linkMillis = (long) values * VALUE.length / (megabits * 125L);
        assertTrue(millis < factor * linkMillis, millis + " ms, and one copy takes " + linkMillis);
    }

    @Test
    void rateOfEarlierReleasesStillCapsIfItIsSet() {
        SimulatedClusters pool = SimulatedClusters.of(3)
                .state(StateConfig.DEFAULTS.withRate(8 << 20))
                .together()
                .start();
        // 24 MB, of which the budget has saved a second's worth.
        long millis = load(pool, 375).toMillis();
        assertTrue(millis > 1_800, millis + " ms");
    }

    @Test
    void largeClusterSendsNoLongRouteBesideAnEarlierRelease() {
        SimulatedClusters pool = LinkAccess.playRelease08(SimulatedClusters.of(36), node -> node == 7)
                .together()
                .start();
        load(pool, 20);
        long fetched = pool.clusters().stream()
                .mapToLong(each -> Long.parseLong(each.state().stats().get("wanted")))
                .sum();
        assertTrue(fetched > 20 * 30, fetched + " values were fetched");
    }

    private static Duration load(SimulatedClusters pool, int values) {
        Duration start = pool.now();
        for (int i = 0; i < values; i++) {
            pool.await(map(pool.cluster(pool.size() - 1)).put("k" + i, VALUE), ofMinutes(1));
        }
        for (Cluster each : pool.clusters()) {
            State.SharedMap<byte[]> map = map(each);
            pool.await(() -> map.size() == values, ofMinutes(1));
        }
        return pool.now().minus(start);
    }

    private static State.SharedMap<byte[]> map(Cluster member) {
        return member.state().map("m", Codec.BYTES);
    }
}
