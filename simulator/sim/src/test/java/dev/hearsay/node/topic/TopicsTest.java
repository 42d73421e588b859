package dev.hearsay.node.topic;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.OverloadedException;
import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.Topic;
import dev.hearsay.api.topic.TopicListener;
import dev.hearsay.api.topic.TopicMessage;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Topics in virtual time. */
@SuppressWarnings("FutureReturnValueIgnored") // What the subscribers hear is the result.
class TopicsTest implements OneSeed {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration LONG = Duration.ofMinutes(3);
    private static final MessageConfig TWO_MIB_RETAINED = MessageConfig.DEFAULTS.withMaxBufferedBytes(8 << 20);

    /** Fails unless each session's messages and gaps are consecutive. */
    private static final class Heard implements TopicListener<byte[]> {
        final List<Integer> values = new ArrayList<>();
        final List<Gap> gaps = new ArrayList<>();
        final Map<String, Long> last = new HashMap<>();
        Cluster.Subscription subscription = () -> {};

        @Override
        public void onMessage(TopicMessage<byte[]> message) {
            advance(message.publisher() + "/" + message.session(), message.sequence(), message.sequence());
            values.add(ByteBuffer.wrap(message.payload()).getInt());
            message.payload()[0] = -1; // Must reach nobody else.
        }

        @Override
        public void onGap(Gap gap) {
            advance(gap.publisher() + "/" + gap.session(), gap.first(), gap.last());
            gaps.add(gap);
        }

        private void advance(String stream, long from, long to) {
            assertEquals(last.getOrDefault(stream, from - 1) + 1, from, stream);
            last.put(stream, to);
        }
    }

    private SimulatedClusters pool = SimulatedClusters.of(1).seed(seed()).start();
    private final Map<Integer, Heard> heard = new TreeMap<>();
    private int published;

    /** All but node 0 subscribe. */
    private void start(SimulatedClustersBuilder builder) {
        start(builder, seed());
    }

    private void start(SimulatedClustersBuilder builder, long seed) {
        pool = builder.seed(seed).together().start();
        IntStream.range(1, pool.size()).forEach(node -> subscribe(node, 0));
        pool.run(Duration.ofSeconds(3));
    }

    private Topic<byte[]> topic(int node) {
        return pool.cluster(node).topic("prices");
    }

    private Heard subscribe(int node, int last) {
        Heard listener = new Heard();
        listener.subscription = topic(node).subscribe(last, listener);
        heard.put(node, listener);
        return listener;
    }

    private Heard at(int node) {
        return requireNonNull(heard.get(node));
    }

    private CompletableFuture<Void> publish(int node, int bytes) {
        return topic(node)
                .publish(ByteBuffer.allocate(bytes).putInt(++published).array());
    }

    private void publishEach(int count, int bytes) {
        IntStream.range(0, count).forEach(i -> pool.await(publish(0, bytes), LONG));
    }

    /** Publishes small messages at one moment, so that they share batches. */
    private void publishBurst(int count) {
        IntStream.range(0, count).forEach(i -> publish(0, 4 + i % 50));
    }

    private void awaitLast(Duration within) {
        pool.await(() -> heard.values().stream().allMatch(each -> each.values.contains(published)), within);
    }

    private static List<Integer> range(int first, int last) {
        return IntStream.rangeClosed(first, last).boxed().toList();
    }

    private long figure(int node, String name) {
        return Long.parseLong(pool.cluster(node).stats().getOrDefault("hearsay.topic_" + name, "0"));
    }

    private long total(String name) {
        return IntStream.range(0, pool.size())
                .mapToLong(node -> figure(node, name))
                .sum();
    }

    private long bytesSent() {
        return IntStream.range(0, pool.size())
                .mapToLong(node -> pool.simulation().node(node).streamBytesSent())
                .sum();
    }

    @Test
    void theFirstMessageBuildsATreeThatTheOthersFollow() {
        start(SimulatedClusters.of(21));
        publishEach(30, 100);
        awaitLast(SECOND);
        heard.values().forEach(each -> assertEquals(range(1, 30), each.values));
        assertEquals(20, total("grafts"));
        assertEquals(0, total("duplicates"));
        assertEquals(20, pool.await(topic(0).subscribers(), SECOND).size());
    }

    @Test
    void subscribersOpenLinksAheadOfTheFirstMessageAndCloseThemIfNoneComes() {
        start(SimulatedClusters.of(5));
        assertEquals(0, links(0));
        heard.keySet().forEach(node -> assertTrue(links(node) >= 3, "node " + node));
        pool.run(LONG);
        heard.keySet().forEach(node -> assertEquals(0, links(node)));
        publish(0, 4);
        awaitLast(SECOND);
    }

    @Test
    void aNodeWithFewLinksToSpareOpensNoneAhead() {
        start(SimulatedClusters.of(5).messages(MessageConfig.DEFAULTS.withMaxLinks(15)));
        heard.keySet().forEach(node -> assertEquals(0, links(node)));
    }

    private int links(int node) {
        return Integer.parseInt(pool.cluster(node).stats().getOrDefault("hearsay.links", "0"));
    }

    @Test
    void aBurstTravelsInBatchesAndEachOfItsFuturesCompletes() {
        start(SimulatedClusters.of(21));
        long before = bytesSent();
        CompletableFuture<?>[] futures =
                IntStream.range(0, 1000).mapToObj(i -> publish(0, 4)).toArray(CompletableFuture<?>[]::new);
        pool.await(CompletableFuture.allOf(futures), SECOND);
        awaitLast(SECOND);
        heard.values().forEach(each -> assertEquals(range(1, 1000), each.values));
        assertEquals(20_000, total("received"));
        assertTrue(bytesSent() - before < 20_000 * 15, bytesSent() - before + " bytes");
    }

    @Test
    void aSubscriptionInsideABurstStartsThereAndHistoryStartsInsideABatch() {
        start(SimulatedClusters.of(3));
        at(2).subscription.close();
        publishBurst(150);
        Heard own = subscribe(0, 2);
        publishBurst(10);
        pool.run(SECOND);
        assertEquals(range(149, 160), own.values);
        pool.run(Duration.ofMinutes(6));
        Heard late = subscribe(2, 100);
        pool.run(SECOND);
        assertEquals(range(61, 160), late.values);
    }

    @Seeded(5)
    void burstsSurviveChangesOfParents(long seed) {
        start(SimulatedClusters.of(10).loss(0.05), seed);
        Random random = new Random(seed);
        for (int round = 0; round < 6; round++) {
            int victim = 1 + random.nextInt(9);
            publishBurst(random.nextInt(400));
            pool.run(Duration.ofMillis(random.nextInt(3))).pause(victim);
            publishBurst(1 + random.nextInt(400));
            pool.run(Duration.ofMillis(random.nextInt(300))).resume(victim);
        }
        awaitLast(LONG);
        heard.values().forEach(each -> assertEquals(range(1, published), each.values));
    }

    @Test
    void batchesThatLeaveTheLogsBecomeAGap() {
        start(SimulatedClusters.of(3).messages(TWO_MIB_RETAINED));
        pool.isolate(2).run(Duration.ofSeconds(30));
        for (int i = 0; i < 8; i++) {
            publishBurst(2000);
            pool.run(SECOND);
        }
        pool.heal();
        awaitLast(LONG);
        assertEquals(range(1, published), at(1).values);
        assertEquals(range((int) at(2).gaps.get(0).last() + 1, published), at(2).values);
        assertTrue(figure(0, "bytes_retained") <= 2 << 20);
    }

    @Test
    void aMegabyteCostsAtMostThirtyPercentMoreThanOneCopyEachDespiteLossAndKills() {
        start(SimulatedClusters.of(21).loss(0.05));
        long before = bytesSent();
        for (int second = 1; second <= 21; second++) {
            publish(0, 1_000_000);
            if (second % 10 == 0) {
                pool.run(Duration.ofMillis(2))
                        .crash(second)
                        .run(SECOND)
                        .restart(second)
                        .join(List.of(pool.address(0)));
                subscribe(second, 1);
            }
            pool.run(SECOND);
            awaitLast(LONG);
            double ratio = (bytesSent() - before) / (20e6 * second);
            assertTrue(ratio >= 1 && ratio <= 1.3, ratio + " after message " + second);
        }
        assertEquals(range(1, 21), at(1).values);
        assertEquals(0, total("missed"));
    }

    @Seeded(5)
    void lossSplitsPausesAndRestartsLoseNothingOfLivingPublishers(long seed) {
        start(SimulatedClusters.of(10).loss(0.05), seed);
        Random random = new Random(seed);
        int[] subscribedAfter = new int[10];
        for (int round = 0; round < 6; round++) {
            int victim = 3 + random.nextInt(7);
            int fault = random.nextInt(4);
            switch (fault) {
                case 0 -> pool.isolate(random.nextInt(3), victim);
                case 1 -> pool.pause(victim);
                case 2 -> pool.crash(victim);
                default -> at(victim).subscription.close();
            }
            int pace = random.nextBoolean() ? 5 : 3000;
            for (int i = random.nextInt(20); i > 0; i--) {
                publish(random.nextInt(3), 4 + random.nextInt(20_000));
                pool.run(Duration.ofMillis(1 + random.nextInt(pace)));
            }
            pool.heal();
            if (fault == 1) {
                pool.resume(victim);
            } else if (fault == 2) {
                pool.restart(victim).join(List.of(pool.address(0), pool.address(1), pool.address(2)));
            }
            if (fault >= 2) {
                subscribe(victim, 0);
                subscribedAfter[victim] = published;
                pool.run(Duration.ofMillis(pace));
            }
        }
        heard.forEach((node, each) -> {
            List<Integer> due = range(subscribedAfter[node] + 1, published);
            // Flap damping holds a member that failed twice for some minutes.
            pool.await("node " + node + " misses messages", () -> each.values.containsAll(due), Duration.ofMinutes(10));
            assertEquals(List.of(), each.gaps);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 100_000})
    void theTreeGrowsAroundAnyPausedSubscriberWithoutAFurtherMessage(int bytes) {
        start(SimulatedClusters.of(13));
        publishEach(1, bytes);
        awaitLast(SECOND);
        for (int node = 1; node < 13; node++) {
            Heard paused = requireNonNull(heard.remove(node));
            pool.pause(node);
            publish(0, bytes);
            awaitLast(Duration.ofMillis(200));
            pool.resume(node).run(SECOND);
            assertEquals(range(1, published), paused.values);
            heard.put(node, paused);
        }
        assertTrue(total("grafts") > 12);
    }

    @Test
    void aSubscriberReturnsToAPublisherThatWasSilentForAMoment() {
        start(SimulatedClusters.of(3));
        publishEach(1, 4);
        pool.run(SECOND).cutLink(0, 2);
        publishEach(1, 4);
        awaitLast(Duration.ofMillis(200));
        pool.heal().run(Duration.ofSeconds(3));
        publishEach(1, 4);
        pool.run(SECOND).pause(1);
        publish(0, 4);
        pool.run(Duration.ofMillis(10));
        assertEquals(range(1, 4), at(2).values);
    }

    @Test
    void lateSubscribersGetTheLastMessagesAlsoAfterThePublisherHasDied() {
        start(SimulatedClusters.of(4));
        at(2).subscription.close();
        at(3).subscription.close();
        publishEach(150, 4);
        pool.run(SECOND).crash(0);
        Heard none = subscribe(2, 0);
        pool.run(SECOND).crash(1);
        Heard second = subscribe(2, 3);
        Heard relayed = subscribe(3, 100);
        pool.run(Duration.ofSeconds(3));
        assertEquals(List.of(), none.values);
        assertEquals(range(148, 150), second.values);
        assertEquals(range(51, 150), relayed.values);
        pool.run(Duration.ofMinutes(11));
        assertEquals(0, figure(3, "bytes_retained"));
    }

    @Test
    void aSubscriptionCountsBeforeThePublisherKnowsOfIt() {
        pool = SimulatedClusters.of(2).seed(seed()).start();
        publishEach(5, 4);
        pool.run(SECOND);
        subscribe(1, 2);
        publishEach(200, 4);
        pool.joinAll(LONG);
        awaitLast(LONG);
        assertEquals(range(4, 205), at(1).values);
    }

    @Test
    void aRestartedPublisherContinuesAfterItsFormerMessages() {
        start(SimulatedClusters.of(4));
        pool.pause(3);
        publishEach(5, 100_000);
        pool.crash(0).run(SECOND).restart(0).join(List.of(pool.address(1)));
        publishEach(3, 4);
        pool.run(SECOND).resume(3);
        awaitLast(LONG);
        heard.values().forEach(each -> assertEquals(range(1, 8), each.values));
        assertEquals(2, at(3).last.size());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aSubscriberThatFallsBehindTheLogsHearsOfTheGap(int heardBefore) {
        start(SimulatedClusters.of(3).messages(TWO_MIB_RETAINED));
        publishEach(heardBefore, 4);
        pool.run(SECOND).isolate(2).run(Duration.ofSeconds(30));
        publishEach(40, 100_000);
        pool.heal();
        awaitLast(LONG);
        assertEquals(range(1, published), at(1).values);
        assertEquals(heardBefore + 1, at(2).gaps.get(0).first());
        assertEquals(published, at(2).values.size() + figure(2, "missed"));
        assertTrue(figure(0, "bytes_retained") <= 2 << 20);
    }

    @Test
    void messagesThatSurfaceAfterThoseOfTheRestartedPublisherAreAGap() {
        start(SimulatedClusters.of(3));
        pool.isolate(2).run(Duration.ofSeconds(30));
        publishEach(2, 4);
        pool.crash(0).heal().isolate(1).run(SECOND).restart(0).join(List.of(pool.address(2)));
        publish(0, 4);
        pool.await(() -> at(2).values.contains(3), LONG);
        pool.heal().await(() -> figure(2, "missed") == 2, LONG);
        assertEquals(List.of(3), at(2).values);
    }

    @Test
    void unconfirmedMessagesAreBoundedInBytesAndTime() {
        start(SimulatedClusters.of(2).messages(TWO_MIB_RETAINED.withTimeout(SECOND)));
        pool.pause(1);
        CompletableFuture<Throwable> first = publish(0, Topic.MAX_BYTES).handle((done, failure) -> failure);
        CompletableFuture<Throwable> refused = publish(0, 4).handle((done, failure) -> failure);
        assertEquals(OverloadedException.class, pool.await(refused, LONG).getClass());
        assertInstanceOf(TimeoutException.class, pool.await(first, LONG));
        pool.resume(1);
        publishEach(1, 4);
        awaitLast(SECOND);
        assertEquals(List.of(1, 3), at(1).values);
    }

    @Test
    void aLargeMessagePassesNodesWhoseMemoryIsFullOfShorterLogs() {
        start(SimulatedClusters.of(13).messages(TWO_MIB_RETAINED));
        IntStream.range(0, pool.size()).forEach(this::fillMemory);
        publish(0, 500_000);
        pool.run(SECOND);
        heard.values().forEach(each -> assertEquals(List.of(1), each.values));
    }

    @Test
    void anUnconfirmedMessageOutlastsLaterTraffic() {
        start(SimulatedClusters.of(2).messages(TWO_MIB_RETAINED));
        pool.pause(1);
        publish(0, 500_000);
        fillMemory(0);
        pool.resume(1).run(SECOND);
        assertEquals(List.of(1), at(1).values);
    }

    private void fillMemory(int node) {
        for (int i = 0; i < 25; i++) {
            pool.await(pool.cluster(node).topic("other" + i).publish(new byte[100_000]), SECOND);
        }
        assertEquals(2_000_000, (double) figure(node, "bytes_retained"), (2 << 20) - 2_000_000);
    }

    @Test
    void theMostSubscriptionsWithTheLongestNamesBecomeKnown() {
        pool = SimulatedClusters.of(2).seed(seed()).together().start();
        Heard listener = new Heard();
        String name = "";
        for (int i = 0; i < Topic.MAX_SUBSCRIPTIONS; i++) {
            name = "x".repeat(Topic.MAX_NAME_BYTES - 4) + (1000 + i);
            pool.cluster(1).topic(name).subscribe(listener);
        }
        pool.cluster(0).topic(name).publish(new byte[4]);
        pool.await(() -> listener.values.size() == 1, LONG);
    }

    @Test
    void surplusTopicsWithoutSubscribersAreForgottenAfterTheTimeForRepairs() {
        IntStream.range(0, 3000).forEach(i -> pool.cluster(0).topic("t" + i).publish(new byte[0]));
        pool.run(Duration.ofMinutes(6));
        assertEquals(3000, figure(0, "published"));
        assertEquals(2048 * 128, figure(0, "bytes_retained"));
    }

    @Test
    void refusalsNameTheRule() {
        Cluster node = pool.cluster(0);
        assertEquals("topic name has 0 bytes: must have 1 to 255", refusal(() -> node.topic("")));
        assertEquals("topic name has 256 bytes: must have 1 to 255", refusal(() -> node.topic("é".repeat(128))));
        assertEquals(
                "message has 1048577 bytes: a topic takes at most 1048576 (1 MiB)",
                refusal(() -> publish(0, Topic.MAX_BYTES + 1)));
        assertEquals("last 101 is out of range: must be 0 to 100", refusal(() -> subscribe(0, 101)));
        IntStream.range(0, 16_384).forEach(i -> subscribe(0, 0));
        assertThrows(IllegalStateException.class, () -> subscribe(0, 0));
    }

    private static @Nullable String refusal(Runnable call) {
        return assertThrows(IllegalArgumentException.class, call::run).getMessage();
    }
}
