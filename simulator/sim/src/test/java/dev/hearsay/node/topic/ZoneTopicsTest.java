package dev.hearsay.node.topic;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.TopicListener;
import dev.hearsay.api.topic.TopicMessage;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Latency;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.Zones;
import dev.hearsay.sim.cluster.LinkAccess;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sixty members in zones hear five messages a second from n0. */
@Tag("slow")
class ZoneTopicsTest implements OneSeed {
    private static final int MEMBERS = 60;
    private static final int PAYLOAD = 20_000;

    private final long[] heard = new long[MEMBERS];
    private SimulatedClusters pool;
    private String topic;
    private long published;
    private long slowestNanos;

    @ParameterizedTest
    @ValueSource(ints = {1, 40})
    void aMessageEntersEachZoneAtMostTwiceAlsoAfterARollingRestart(int millis) {
        start(seed(), 20, millis, node -> true);
        assertAcross(5);
        for (int node = 1; node < MEMBERS; node++) {
            pool.await(pool.cluster(node).leave(), ofSeconds(10));
            pool.cluster(node).close();
            publish(1);
            pool.restart(node);
            subscribe(node);
            publish(4);
        }
        assertAcross(5);
    }

    @Seeded(2)
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deliveryGoesOnWhenBothEntriesOfAZoneDieOrHang(boolean hang, RandomSeeds seeds) {
        long worst = 0;
        for (long seed : seeds) {
            start(seed, 20, seed % 4 < 2 ? 1 : 40, node -> node > 0);
            publish(10);
            // Even seeds strike the publisher's zone.
            for (int entry : entries((int) (seed % 2))) {
                heard[entry] = -1;
                if (hang) {
                    pool.pause(entry);
                } else {
                    pool.crash(entry);
                }
            }
            publish(50);
            assertAcross(5);
            assertTrue(slowestNanos < ofSeconds(3).toNanos(), slowestNanos + " ns");
            worst = Math.max(worst, slowestNanos);
        }
        System.out.println("worst delay: " + worst / 1_000_000 + " ms");
    }

    @Test
    void aZoneIsServedWhileItsEntriesCannotReachTheOthers() {
        start(seed(), 20, 1, node -> true);
        publish(10);
        for (int entry : entries(1)) {
            IntStream.range(0, MEMBERS).filter(node -> node / 20 != 1).forEach(node -> pool.cutLink(entry, node));
        }
        publish(150);
        assertAllHeard();
        pool.heal().run(ofMinutes(1));
        assertAcross(5);
    }

    @Test
    void aPublisherWithoutSubscribersInItsZoneReachesTheOthersAtOnce() {
        start(seed(), 20, 1, node -> node >= 20);
        assertAcross(5);
        assertTrue(slowestNanos < ofMillis(200).toNanos());
    }

    @Test
    void membersWithoutAZoneAreServedAtOnceAndTheTreeFollowsNewTags() {
        start(seed(), 20, 1, node -> true);
        for (int node = 0; node < MEMBERS; node += 2) {
            pool.await(pool.cluster(node).removeTag("zone"), ofSeconds(1));
        }
        pool.run(ofSeconds(2));
        assertTrue(payloadsAcross() > 10);
        assertTrue(slowestNanos < ofMillis(200).toNanos());
        for (int node = 0; node < MEMBERS; node += 2) {
            pool.await(pool.cluster(node).tag("zone", "z" + node / 20), ofSeconds(1));
        }
        assertAcross(5);
    }

    @Test
    void aZoneForEachMemberMakesNoFullMesh() {
        start(seed(), 1, 1, node -> true);
        Set<Integer> told = new HashSet<>();
        LinkAccess.tap(pool, (from, to, chunk) -> told.add(from.index() * MEMBERS + to.index()));
        publish(10);
        assertAllHeard();
        assertTrue(told.size() < MEMBERS * MEMBERS / 2, told.size() + " edges");
    }

    private void start(long seed, int zoneSize, int millis, IntPredicate subscribes) {
        Network far = Network.lan().withLatency(Latency.uniform(ofMillis(millis), ofMillis(millis + 1)));
        pool = SimulatedClusters.of(MEMBERS)
                .seed(seed)
                .together()
                .seeds(0)
                .tags(node -> Map.of("zone", "z" + node / zoneSize))
                .zones(Zones.sizes(20, 20, 20).across(far))
                .start();
        topic = "t" + seed;
        published = 0;
        slowestNanos = 0;
        Arrays.fill(heard, -1);
        IntStream.range(0, MEMBERS).filter(subscribes).forEach(this::subscribe);
        pool.run(ofSeconds(5));
    }

    private void subscribe(int node) {
        heard[node] = 0;
        pool.cluster(node).topic(topic).subscribe(new TopicListener<>() {
            @Override
            public void onMessage(TopicMessage<byte[]> message) {
                assertTrue(heard[node] == 0 || message.sequence() == heard[node] + 1);
                heard[node] = message.sequence();
                slowestNanos = Math.max(
                        slowestNanos,
                        pool.now().toNanos()
                                - ByteBuffer.wrap(message.payload()).getLong());
            }

            @Override
            public void onGap(Gap gap) {
                throw new AssertionError(gap);
            }
        });
    }

    /** Finds a zone's entries by their traffic: they exchange the most frames with other zones. */
    private List<Integer> entries(int zone) {
        int[] frames = new int[MEMBERS];
        LinkAccess.tap(pool, (from, to, chunk) -> {
            if (from.index() / 20 != to.index() / 20) {
                frames[from.index()]++;
                frames[to.index()]++;
            }
        });
        publish(25);
        return IntStream.range(20 * zone, 20 * zone + 20)
                .boxed()
                .sorted(Comparator.comparingInt(node -> -frames[node]))
                .limit(2)
                .toList();
    }

    private void publish(int messages) {
        for (int i = 0; i < messages; i++) {
            var _ = pool.cluster(0)
                    .topic(topic)
                    .publish(ByteBuffer.allocate(PAYLOAD)
                            .putLong(pool.now().toNanos())
                            .array());
            published++;
            pool.run(ofMillis(200));
        }
    }

    /** Lets detours end, and then counts all bytes between zones, including gossip and announcements. */
    private double payloadsAcross() {
        publish(60);
        long before = bytesAcross();
        publish(25);
        double payloads = (bytesAcross() - before) / 25.0 / PAYLOAD;
        assertAllHeard();
        return payloads;
    }

    private long bytesAcross() {
        return pool.simulation().nodes().stream()
                .mapToLong(SimNode::bytesToOtherZones)
                .sum();
    }

    private void assertAcross(int most) {
        double payloads = payloadsAcross();
        System.out.println("payloads across: " + payloads);
        assertTrue(payloads >= 2 && payloads <= most, payloads + " payloads across");
    }

    private void assertAllHeard() {
        pool.await(() -> LongStream.of(heard).allMatch(last -> last < 0 || last == published), ofSeconds(3));
    }
}
