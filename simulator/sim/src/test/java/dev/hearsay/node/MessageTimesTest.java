package dev.hearsay.node;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.LinkAccess;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** The times that the manual promises for members, requests and topics. Each counts from its fault. */
@SuppressWarnings("FutureReturnValueIgnored") // What arrives is the result.
class MessageTimesTest {
    /** The hold is looked at once a protocol period, and the news of the return needs up to another. */
    @Seeded(4)
    void dampedMemberIsShownAgain45SecondsAfterItsLastPause(long seed) {
        SimulatedClusters pool = SimulatedClusters.of(5).seed(seed).together().start();
        for (int pause = 0; pause < 3; pause++) {
            pool.run(ofSeconds(20)).pause(4).run(ofSeconds(7)).resume(4);
        }
        assertTrue(pool.run(ofSeconds(44)).cluster(0).member("n4").orElseThrow().damped());
        pool.await(
                "the member stays damped",
                () -> pool.clusters().stream()
                        .allMatch(
                                node -> node.member("n4").orElseThrow().status().live()),
                ofSeconds(3));
    }

    @Seeded(4)
    void deadConnectionInUseFailsItsCallsWithinNineSeconds(long seed) {
        SimulatedClusters pool = SimulatedClusters.of(2).seed(seed).together().start();
        pool.scheduler(0).scheduleAtFixedRate(() -> echo(pool), 0, 200, TimeUnit.MILLISECONDS);
        pool.run(ofMillis(3000 + 370 * (seed % 16))).dropConnections(1);
        pool.await("the dead connection stays in use", echo(pool)::isCompletedExceptionally, ofSeconds(9));
        pool.await(echo(pool), ofMillis(100));
    }

    private static CompletableFuture<byte[]> echo(SimulatedClusters pool) {
        return pool.cluster(0).request("n1", RequestType.ECHO, new byte[1]);
    }

    @Seeded(4)
    void topicDeliversWithin30SecondsOfDroppedConnections(long seed) {
        Stream stream = new Stream(seed);
        stream.pool.dropConnections(seed % 2 == 0 ? 0 : stream.busiestRelay());
        stream.assertNextMessageArrives();
    }

    @Seeded(4)
    void topicDeliversWithin30SecondsOfTheLossOfARelay(long seed) {
        Stream stream = new Stream(seed);
        int relay = stream.busiestRelay();
        stream.heard.remove(relay);
        if (seed % 2 == 0) {
            stream.pool.crash(relay);
        } else {
            stream.pool.powerOff(relay);
        }
        stream.assertNextMessageArrives();
    }

    /** n0 publishes to so many subscribers that some of them relay. */
    private static final class Stream {
        private static final int PAYLOAD_BYTES = 2000;

        final SimulatedClusters pool;
        final Map<Integer, Integer> heard = new TreeMap<>();
        private final Map<Integer, Integer> relayed = new TreeMap<>();
        private int published;

        Stream(long seed) {
            pool = SimulatedClusters.of(20).seed(seed).together().start();
            IntStream.range(1, pool.size()).forEach(node -> {
                heard.put(node, 0);
                pool.cluster(node).topic("t", Codec.TEXT).subscribe(message -> heard.merge(node, 1, Integer::sum));
            });
            for (int i = 0; i < 3; i++) {
                pool.run(ofSeconds(2));
                assertNextMessageArrives();
            }
            LinkAccess.tap(pool, (from, to, chunk) -> {
                if (from.index() > 0 && chunk.remaining() > PAYLOAD_BYTES) {
                    relayed.merge(from.index(), 1, Integer::sum);
                }
            });
            assertNextMessageArrives();
        }

        int busiestRelay() {
            return relayed.entrySet().stream()
                    .max(Map.Entry.comparingByValue())
                    .orElseThrow()
                    .getKey();
        }

        void assertNextMessageArrives() {
            published++;
            pool.cluster(0).topic("t", Codec.TEXT).publish("x".repeat(PAYLOAD_BYTES));
            pool.await(
                    "a message does not arrive",
                    () -> heard.values().stream().allMatch(count -> count == published),
                    ofSeconds(30));
        }
    }
}
