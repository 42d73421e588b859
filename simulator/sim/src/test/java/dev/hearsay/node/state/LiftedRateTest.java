package dev.hearsay.node.state;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.State;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Bulk writes that only the link holds back. */
@Tag("slow")
class LiftedRateTest implements OneSeed {
    private static final int LOAD_BYTES = 24_000_000;
    private static final StateConfig LIFTED = StateConfig.DEFAULTS.withRate(1 << 30);

    @ParameterizedTest
    @CsvSource({
        "3, 1000, 2000, false",
        "3, 1000, 64000, true",
        "5, 100, 16000, false",
        "5, 100, 64000, true",
        "3, 10, 64000, false",
        "3, 5, 64000, false"
    })
    void loadCostsNoLeaseAndRaisesNoSuspicion(int members, int megabits, int valueBytes, boolean tcp) {
        SimulatedClusters pool = SimulatedClusters.of(members)
                .seed(seed())
                .voters(0, 1, 2)
                .state(LIFTED)
                .together()
                .start();
        if (tcp) {
            pool.simulation().tcp().enable(false);
        }
        pool.run(ofSeconds(20)).network(Network.lan().withBandwidth(megabits * 125_000L));
        List<Lease> leases = new ArrayList<>();
        List<MemberEvent> events = new ArrayList<>();
        for (int i = 0; i < members; i++) {
            leases.add(pool.await(pool.cluster(i).leases().hold("job" + i), ofMinutes(1)));
            pool.cluster(i).listen(events::add);
        }

        Duration start = pool.now();
        load(pool, members, LOAD_BYTES / valueBytes, valueBytes);
        long millis = pool.now().minus(start).toMillis();
        pool.run(ofSeconds(20));

        assertEquals(List.of(), events);
        assertTrue(leases.stream().allMatch(Lease::isHeld));
        long linkMillis = LOAD_BYTES / (megabits * 125L);
        assertTrue(millis < 2 * linkMillis, millis + " ms, and one copy takes " + linkMillis);
    }

    @Test
    void loadTakesAConnectionForEachMegabyteAndHop() {
        SimulatedClusters pool =
                SimulatedClusters.of(3).seed(seed()).state(LIFTED).together().start();
        pool.simulation().tcp().enable(false);
        long before = pool.run(ofSeconds(20)).simulation().tcp().dials();
        load(pool, 3, 375, 64_000);
        long dials = pool.simulation().tcp().dials() - before;
        assertTrue(dials <= 60, dials + " connections");
        long sent = Long.parseLong(pool.cluster(0).state().stats().get("bytes_sent"));
        assertTrue(sent < 1.1 * LOAD_BYTES, sent + " bytes");
    }

    @Test
    void smallestWritesDoNotOverflowTheirQueue() {
        SimulatedClusters pool =
                SimulatedClusters.of(3).seed(seed()).state(LIFTED).together().start();
        load(pool.run(ofSeconds(20)), 3, 30_000, 0);
        assertEquals("0", pool.cluster(0).state().stats().get("hot_dropped"));
    }

    private static void load(SimulatedClusters pool, int members, int keys, int valueBytes) {
        Map<String, byte[]> values = new LinkedHashMap<>();
        IntStream.range(0, keys).forEach(i -> values.put("k" + i, new byte[valueBytes]));
        pool.await(map(pool, 0).putAll(values), ofMinutes(5));
        pool.await(() -> IntStream.range(0, members).allMatch(i -> map(pool, i).size() == keys), ofMinutes(5));
    }

    private static State.SharedMap<byte[]> map(SimulatedClusters pool, int member) {
        return pool.cluster(member).state().map("m", Codec.BYTES);
    }
}
