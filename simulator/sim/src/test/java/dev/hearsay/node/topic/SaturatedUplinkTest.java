package dev.hearsay.node.topic;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearsay.api.Codec;
import dev.hearsay.api.ShutdownReport;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A topic's backlog for four subscribers fills an uplink of 1 Mbit/s for longer than a shutdown may take. */
@SuppressWarnings("FutureReturnValueIgnored") // Most publishes time out.
class SaturatedUplinkTest {
    private static final int MEMBERS = 5;
    private static final int PARTITIONS = 64;
    private static final String VALUE = "x".repeat(2000);

    private final Map<Integer, String> held = new HashMap<>();
    private final List<String> written = new ArrayList<>();

    @Seeded(5)
    void aShutdownHandsOverItsPartitionsAndWrites(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(MEMBERS).seed(seed).together().start();
        for (int member = 0; member < MEMBERS; member++) {
            clusters.cluster(member)
                    .partitions()
                    .amongAll()
                    .onConflictKeepOlder()
                    .count(PARTITIONS)
                    .onAcquire(Codec.TEXT, (partition, state) -> held.put(partition, state.orElse("")))
                    .onRelease(Codec.TEXT, held::remove)
                    .build();
            clusters.cluster(member).topic("news").subscribe(message -> {});
        }
        clusters.run(ofSeconds(30)).network(Network.lan().withBandwidth(125_000));
        held.replaceAll((partition, state) -> VALUE);
        for (int message = 0; message < 30; message++) {
            clusters.cluster(0).topic("news").publish(new byte[100_000]);
        }
        clusters.scheduler(0).scheduleAtFixedRate(() -> write(clusters), 0, 200, TimeUnit.MILLISECONDS);
        clusters.run(ofSeconds(1));

        ShutdownReport report = clusters.await(clusters.cluster(0).shutdown(), ofSeconds(30));
        clusters.run(ofSeconds(30));

        assertFalse(report.lostData(), report.toString());
        assertEquals(PARTITIONS, held.values().stream().filter(VALUE::equals).count());
        assertFalse(written.isEmpty());
        for (String key : written) {
            assertEquals(
                    VALUE, clusters.cluster(1).state().map("orders", Codec.TEXT).get(key), key);
        }
    }

    private void write(SimulatedClusters clusters) {
        String key = clusters.now().toString();
        clusters.cluster(0).state().map("orders", Codec.TEXT).put(key, VALUE).thenRun(() -> written.add(key));
    }
}
