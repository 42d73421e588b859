package dev.hearsay.node.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.message.RequestException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.node.link.Connection;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.LinkAccess;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Requests under the faults that only a simulation can repeat. */
class RequestFaultsTest {
    private static final Duration SOON = Duration.ofMillis(100);
    private static final Duration LONG = Duration.ofMinutes(2);

    private static SimulatedClusters echoing(SimulatedClustersBuilder builder) {
        SimulatedClusters pool = builder.together().start();
        pool.clusters().forEach(node -> node.onRequest("echo", Request::payload));
        return pool;
    }

    private static CompletableFuture<byte[]> echo(SimulatedClusters pool, int to, int bytes) {
        return pool.cluster(0).request(pool.name(to), "echo", new byte[bytes]);
    }

    private static void fails(SimulatedClusters pool, CompletableFuture<?> call, Duration within, String text) {
        Throwable cause = assertThrows(CompletionException.class, () -> pool.await(call, within))
                .getCause();
        assertTrue(assertInstanceOf(RequestException.class, cause).getMessage().contains(text), cause::toString);
    }

    private static long stat(SimulatedClusters pool, int node, String name) {
        return Long.parseLong(pool.cluster(node).stats().get("hearsay." + name));
    }

    @Test
    void smallRequestsOvertakeALargeOneOnASlowNetwork() {
        SimulatedClusters pool =
                echoing(SimulatedClusters.of(2).network(Network.lan().withBandwidth(10_000_000)));
        CompletableFuture<byte[]> large = echo(pool, 1, Request.MAX_BYTES);
        while (!large.isDone()) {
            pool.await(echo(pool, 1, 100), Duration.ofMillis(250));
        }
        assertEquals(Request.MAX_BYTES, large.join().length);
        assertEquals(3400, (double) pool.now().toMillis(), 200);
    }

    @Test
    void aCrashFailsRequestsAtOnceAndARestartedMemberAnswers() {
        SimulatedClusters pool = echoing(SimulatedClusters.of(2));
        pool.await(echo(pool, 1, 1), LONG);
        pool.crash(1);
        fails(pool, echo(pool, 1, 3_000_000), SOON, "closed");
        fails(pool, echo(pool, 1, 1), SOON, "refused");
        assertEquals(0, stat(pool, 0, "link_bytes_queued"));
        pool.restart(1).onRequest("echo", Request::payload);
        pool.joinAll(LONG).await(echo(pool, 1, 1), SOON);
    }

    @Test
    void aShortPauseOrPartitionDelaysAndALongOneFails() {
        SimulatedClusters pool = echoing(SimulatedClusters.of(2).messages(MessageConfig.DEFAULTS.withTimeout(LONG)));
        pool.await(echo(pool, 1, 1), LONG);
        CompletableFuture<byte[]> paused = echo(pool.pause(1), 1, 3_000_000);
        pool.run(Duration.ofSeconds(1));
        assertTrue(stat(pool, 0, "link_bytes_queued") > 0);
        pool.resume(1).await(paused, LONG);
        CompletableFuture<byte[]> cut = echo(pool.isolate(1), 1, 1);
        pool.run(Duration.ofSeconds(1));
        assertFalse(cut.isDone());
        pool.heal().await(cut, LONG);
        fails(pool, echo(pool.isolate(1), 1, 1), LONG, "its connection received nothing");
        fails(pool, echo(pool, 1, 1), SOON, "it has failed");
        pool.heal().awaitAgreement(LONG);
        pool.await(echo(pool, 1, 1), SOON);
    }

    @Test
    void callsThatOutliveATimeoutKeepTheirOwnDeadlinesRepliesAndLink() {
        SimulatedClusters pool = echoing(SimulatedClusters.of(2));
        CompletableFuture<byte[]> reply = new CompletableFuture<>();
        pool.cluster(1).onRequestAsync(RequestType.of("slow"), request -> reply);
        pool.cluster(1).onRequestAsync(RequestType.of("never"), request -> new CompletableFuture<>());
        BiFunction<String, Integer, CompletableFuture<byte[]>> ask = (name, seconds) -> pool.cluster(0)
                .request("n1", RequestType.of(name).withTimeout(Duration.ofSeconds(seconds)), new byte[0]);
        CompletableFuture<byte[]> last = ask.apply("never", 60);
        CompletableFuture<byte[]> third = ask.apply("never", 4);
        CompletableFuture<byte[]> answered = ask.apply("slow", 3);
        fails(pool, ask.apply("never", 1), Duration.ofSeconds(1).plus(SOON), "within 1000 ms");
        fails(pool, ask.apply("never", 1), Duration.ofSeconds(1).plus(SOON), "within 1000 ms");
        reply.complete(new byte[3]);
        assertEquals(3, pool.await(answered, SOON).length);
        assertFalse(third.isDone());
        fails(pool, third, Duration.ofSeconds(2).plus(SOON), "within 4000 ms");
        fails(pool.crash(1), last, SOON, "closed");
        assertEquals(5, stat(pool, 0, "requests_out"));
        assertEquals(4, stat(pool, 0, "requests_out_failed"));
    }

    @Test
    void aSlowHandlerKeepsItsLinkOpen() {
        SimulatedClusters pool =
                echoing(SimulatedClusters.of(2).messages(MessageConfig.DEFAULTS.withIdleTimeout(SOON)));
        CompletableFuture<byte[]> reply = new CompletableFuture<>();
        pool.cluster(1).onRequestAsync(RequestType.of("slow"), request -> reply);
        CompletableFuture<byte[]> call = pool.cluster(0).request("n1", "slow", new byte[0]);
        pool.run(Duration.ofSeconds(5));
        reply.complete(new byte[3]);
        assertEquals(3, pool.await(call, SOON).length);
    }

    @Test
    void unusedLinksMakeRoomAndBusyOnesAreBounded() {
        SimulatedClustersBuilder few = SimulatedClusters.of(9).messages(MessageConfig.DEFAULTS.withMaxLinks(4));
        SimulatedClusters pool = echoing(few);
        for (int to = 1; to < 9; to++) {
            pool.run(SOON).await(echo(pool, to, 1), SOON);
            assertTrue(stat(pool, 0, "links") <= 4);
        }
        SimulatedClusters busy = echoing(few);
        List<CompletableFuture<byte[]>> calls =
                IntStream.rangeClosed(1, 5).mapToObj(to -> echo(busy, to, 1)).toList();
        fails(busy, calls.get(4), SOON, "maxLinks is 4");
    }

    @Test
    void aLinkThatOwesAReplyDoesNotKeepUnusedOnesFromMakingRoom() {
        SimulatedClusters pool = echoing(SimulatedClusters.of(9).messages(MessageConfig.DEFAULTS.withMaxLinks(4)));
        CompletableFuture<byte[]> reply = new CompletableFuture<>();
        pool.cluster(0).onRequestAsync(RequestType.of("slow"), request -> reply);
        CompletableFuture<byte[]> call = pool.cluster(1).request("n0", "slow", new byte[0]);
        for (int to = 2; to < 9; to++) {
            pool.run(SOON).await(echo(pool, to, 1), SOON);
        }
        reply.complete(new byte[3]);
        assertEquals(3, pool.await(call, SOON).length);
    }

    @Seeded(20)
    void linksThatCloseAllTheTimeLoseAndReorderNothing(long seed) {
        assertEquals(chatter(seed), chatter(seed));
    }

    /** Both sides send at about the idle timeout. Returns the links opened and the trace's hash. */
    private static String chatter(long seed) {
        SimulatedClusters pool = echoing(SimulatedClusters.of(2)
                .seed(seed)
                .network(Network.wan())
                .loss(0.02)
                .messages(MessageConfig.DEFAULTS.withIdleTimeout(SOON)));
        List<List<Integer>> sent = List.of(new ArrayList<>(), new ArrayList<>());
        List<List<Integer>> got = List.of(new ArrayList<>(), new ArrayList<>());
        for (int node = 0; node < 2; node++) {
            List<Integer> mine = got.get(node);
            pool.cluster(node).onRequest("note", request -> {
                mine.add(request.payload().length);
                return null;
            });
        }
        Random random = new Random(seed);
        List<CompletableFuture<Void>> calls = new ArrayList<>();
        for (int i = 0; i < 150; i++) {
            int to = random.nextInt(2);
            sent.get(to).add(i);
            calls.add(pool.cluster(1 - to).send(pool.name(to), "note", new byte[i]));
            pool.run(Duration.ofMillis(random.nextInt(700)));
        }
        calls.forEach(call -> pool.await(call, LONG));
        assertEquals(sent, got);
        assertTrue(stat(pool, 0, "links_opened") > 10);
        assertEquals(0, stat(pool, 0, "links_failed"));
        return stat(pool, 0, "links_opened") + " " + pool.simulation().traceHash();
    }

    @Test
    void damagedChunksCostOnlyTheirLink() {
        SimulatedClusters pool = echoing(SimulatedClusters.of(3));
        Connection mute = new Connection() {
            @Override
            public boolean writable() {
                return true;
            }

            @Override
            public void write(byte[] prefix, byte[] body, int offset, int length) {}

            @Override
            public void close() {}
        };
        Random random = new Random(pool.seed());
        for (int i = 0; i < 2000; i++) {
            Connection.Listener link = LinkAccess.accept(pool.cluster(1), mute);
            link.onChunk(ByteBuffer.wrap(HexFormat.of().parseHex("0100026e326e31")));
            byte[] request = HexFormat.of().parseHex("040000000001000d" + "0000000000000000076563686f" + "2a");
            request[random.nextInt(request.length)] ^= (byte) (1 << random.nextInt(8));
            link.onChunk(ByteBuffer.wrap(
                    request, 0, random.nextBoolean() ? request.length : random.nextInt(request.length)));
            link.onClosed("done");
        }
        assertTrue(stat(pool, 1, "requests_in") > 100);
        assertEquals(0, stat(pool, 1, "links") + stat(pool, 1, "link_bytes_partial"));
        pool.await(echo(pool, 1, 1), SOON);
    }

    @Test
    void lossCostsOnlyTheLostSegments() {
        SimulatedClusters pool = echoing(SimulatedClusters.of(2).loss(0.05));
        assertEquals(4_000_000, pool.await(echo(pool, 1, 4_000_000), LONG).length);
        assertEquals(4_000_000 / 0.95, (double) pool.simulation().node(0).streamBytesSent(), 60_000);
    }
}
