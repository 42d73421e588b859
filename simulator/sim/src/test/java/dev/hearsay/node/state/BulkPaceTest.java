package dev.hearsay.node.state;

import static java.time.Duration.ofMillis;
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
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The link paces a load. The last member writes values of 64 kB. */
@Tag("slow")
class BulkPaceTest implements OneSeed {
    private static final int VALUE_BYTES = 64_000;

    /** Each member has its own copy of a value. A longer load reuses its keys, so that it fits into the heap. */
    private static final int MAX_COPIES = 6_000;

    /** A lone writer that awaits each copy is paced by the round trips of a fast link, and not by its bandwidth. */
    private static final int CONFIRMED_WRITERS = 4;

    /**
     * The factor limits the mean time until all have the load, as a multiple of the time for one copy. A row whose time
     * varies much, or is near its limit, takes more runs. A holder that does not vote sends a confirmed load to two
     * voters.
     */
    @Seeded
    @ParameterizedTest
    @CsvSource({
        "3, 1000, 1000, 2, false, true, 1",
        "40, 100, 400, 2.5, false, false, 2",
        "5, 2, 60, 2, false, false, 30",
        "3, 1000, 1000, 2, true, true, 8",
        "40, 100, 400, 2.5, true, true, 2",
        "5, 2, 60, 2, true, true, 1",
        "40, 100, 400, 3, true, false, 1",
        "5, 2, 60, 2.5, true, false, 1"
    })
    void loadFollowsTheLinkCostsNoLeaseAndRaisesNoSuspicion(
            int members,
            int megabits,
            int values,
            double factor,
            boolean confirmed,
            boolean votes,
            int runs,
            RandomSeeds seeds) {
        LongSummaryStatistics millis = new LongSummaryStatistics();
        for (long seed : seeds.withCount(runs)) {
            SimulatedClusters pool = SimulatedClusters.of(members)
                    .seed(seed)
                    .voters(0, 1, votes ? members - 1 : 2)
                    .together()
                    .start();
            pool.run(ofSeconds(10)).network(Network.lan().withBandwidth(megabits * 125_000L));
            Lease lease = pool.await(pool.cluster(members - 1).leases().hold("import"), ofMinutes(1));
            List<MemberEvent> events = new ArrayList<>();
            pool.clusters().forEach(each -> each.listen(events::add));

            millis.accept(load(pool, values, confirmed).toMillis());
            pool.run(ofSeconds(10));

            assertTrue(lease.isHeld());
            assertEquals(List.of(), events);
        }
        long linkMillis = (long) values * VALUE_BYTES / (megabits * 125L);
        assertTrue(millis.getAverage() < factor * linkMillis, millis + " ms, and one copy takes " + linkMillis);
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 408, 416, 424, 432, 440, 448, 456})
    void fastLinkGetsLargeBatchesAndTheEndOfALoadWithoutDelay(int values) {
        SimulatedClusters pool =
                SimulatedClusters.of(3).seed(seed()).together().start().run(ofSeconds(1));
        pool.network(Network.lan().withBandwidth(1_250_000_000));
        CompletableFuture<Void> load = map(pool.cluster(0)).putAll(values("k", values));
        int largestBatch = 0;
        for (int millis = 0; !load.isDone() && millis < 1_000; millis++) {
            int before = map(pool.cluster(1)).size();
            largestBatch =
                    Math.max(largestBatch, map(pool.run(ofMillis(1)).cluster(1)).size() - before);
        }
        assertEquals(64, largestBatch);
        assertEquals(values, map(pool.run(ofMillis(25)).cluster(2)).size());
    }

    @Test
    void waitingWritersAreNotRefusedWhenTheLinkSlowsDown() {
        SimulatedClusters pool =
                SimulatedClusters.of(3).seed(seed()).together().start().run(ofSeconds(1));
        pool.network(Network.lan().withBandwidth(125_000_000));
        List<CompletableFuture<Void>> writes = new ArrayList<>();
        IntStream.range(0, 40).forEach(i -> writes.add(map(pool.cluster(0)).putAll(values(i + "/", 40))));
        pool.run(ofMillis(100)).network(Network.lan().withBandwidth(500_000));
        for (int i = 0; i < 150; i++, pool.run(ofMillis(100))) {
            writes.add(map(pool.cluster(0)).put("k" + i, new byte[1]));
        }
        writes.forEach(write -> pool.await(write, ofMinutes(5)));
    }

    private static Map<String, byte[]> values(String prefix, int count) {
        Map<String, byte[]> values = new LinkedHashMap<>();
        IntStream.range(0, count).forEach(i -> values.put(prefix + i, new byte[16_000]));
        return values;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rateCapsIfItIsSet(boolean confirmed) {
        SimulatedClusters pool = SimulatedClusters.of(3)
                .seed(seed())
                .state(StateConfig.DEFAULTS.withRate(8 << 20))
                .together()
                .start();
        // 24 MB, of which the budget has saved a second's worth.
        long millis = load(pool, 375, confirmed).toMillis();
        assertTrue(millis > 1_800, millis + " ms");
    }

    private static Duration load(SimulatedClusters pool, int values, boolean confirmed) {
        Duration start = pool.now();
        int keys = Math.min(values, MAX_COPIES / pool.size());
        Cluster writer = pool.cluster(pool.size() - 1);
        State.SharedMap<byte[]> target = confirmed ? writer.state().map("m", Codec.BYTES) : map(writer);
        Deque<CompletableFuture<Void>> open = new ArrayDeque<>();
        for (int i = 0; i < values; i++) {
            byte[] value = ByteBuffer.allocate(VALUE_BYTES).putInt(i).array();
            open.add(target.put("k" + i % keys, value));
            if (open.size() == (confirmed ? CONFIRMED_WRITERS : 1)) {
                pool.await(open.remove(), ofMinutes(1));
            }
        }
        open.forEach(write -> pool.await(write, ofMinutes(1)));
        for (Cluster each : pool.clusters()) {
            State.SharedMap<byte[]> map = map(each);
            for (int i = values - keys; i < values; i++) {
                int last = i;
                pool.await(() -> startsWith(map.get("k" + last % keys), last), ofMinutes(1));
            }
        }
        return pool.now().minus(start);
    }

    private static boolean startsWith(byte @Nullable [] value, int number) {
        return value != null && ByteBuffer.wrap(value).getInt() == number;
    }

    private static State.SharedMap<byte[]> map(Cluster member) {
        return member.state().confirmedBy(0).map("m", Codec.BYTES);
    }
}
