package dev.hearsay.node.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.message.MemberUnreachableException;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.seeds.OneSeed;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A link lives by what it hears, and messages keep their order when it is replaced. */
@SuppressWarnings("FutureReturnValueIgnored") // What the receiver handles is the result.
class DeadLinksTest implements OneSeed {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration TEN_SECONDS = Duration.ofSeconds(10);
    private static final Duration HOUR = Duration.ofHours(1);

    /** The type of the chunk that begins a frame. */
    private static final byte FIRST = 4;

    private SimulatedClusters pool = patient().start();

    private SimulatedClustersBuilder patient() {
        return SimulatedClusters.of(2).seed(seed()).together().messages(MessageConfig.DEFAULTS.withTimeout(HOUR));
    }

    private CompletableFuture<byte[]> echo(int from, int bytes) {
        return pool.cluster(from).request(pool.name(1 - from), RequestType.ECHO, new byte[bytes]);
    }

    private MemberUnreachableException failure(CompletableFuture<?> call) {
        return assertInstanceOf(
                MemberUnreachableException.class,
                assertThrows(CompletionException.class, () -> pool.await(call, TEN_SECONDS))
                        .getCause());
    }

    @Test
    void aDroppedConnectionFailsItsRequestsAndIsDialledAgain() {
        pool.await(echo(0, 1), SECOND);
        pool.dropConnections(1);
        CompletableFuture<byte[]> begun = echo(0, 3_000_000);
        CompletableFuture<byte[]> queued = echo(0, 3_000_000);
        assertTrue(failure(begun).sent());
        assertFalse(failure(queued).sent());
        pool.await(echo(0, 1), SECOND);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aTopicGoesOnWithinTenSecondsWhoeverHadDialled(int dialler) {
        pool.await(echo(dialler, 1), SECOND);
        List<String> heard = new ArrayList<>();
        pool.cluster(1).topic("t", Codec.TEXT).subscribe(message -> heard.add(message.payload()));
        pool.cluster(0).topic("t", Codec.TEXT).publish("before");
        pool.run(TEN_SECONDS).dropConnections(1);
        pool.cluster(0).topic("t", Codec.TEXT).publish("after");
        pool.run(TEN_SECONDS);
        assertEquals(List.of("before", "after"), heard);
    }

    @Test
    void aSlowHandlerIsWaitedForUntilItsConnectionIsDropped() {
        pool.cluster(1).onRequestAsync(RequestType.of("slow"), request -> new CompletableFuture<>());
        CompletableFuture<byte[]> call = pool.cluster(0).request("n1", "slow", new byte[0]);
        pool.run(Duration.ofMinutes(5));
        assertFalse(call.isDone());
        pool.dropConnections(1);
        assertTrue(failure(call).getMessage().contains("received nothing"));
    }

    @Test
    void transfersThatShareASlowUplinkDoNotSilenceEachOther() {
        pool = SimulatedClusters.of(5)
                .seed(seed())
                .together()
                .messages(MessageConfig.DEFAULTS.withTimeout(HOUR))
                .network(Network.lan().withBandwidth(200_000))
                .start();
        List<CompletableFuture<byte[]>> transfers = new ArrayList<>();
        for (int to = 2; to < 5; to++) {
            transfers.add(pool.cluster(0).request(pool.name(to), RequestType.ECHO, new byte[3_000_000]));
        }
        pool.run(SECOND);
        pool.await(echo(1, 1), TEN_SECONDS);
        transfers.forEach(transfer -> assertEquals(3_000_000, pool.await(transfer, HOUR).length));
    }

    @Test
    void aSlowLinkThatMakesProgressLives() {
        pool = patient().network(Network.lan().withBandwidth(50_000)).start();
        assertEquals(3_000_000, pool.await(echo(0, 3_000_000), HOUR).length);
    }

    @Seeded(8)
    void aMessageThatFailedInAnOutageDoesNotFollowALaterOne(long seed) {
        pool = SimulatedClusters.of(5).seed(seed).start().joinAll(HOUR);
        List<Byte> handled = handled();
        pool.await(pool.cluster(0).send("n1", "set", new byte[] {1}), SECOND);
        pool.run(TEN_SECONDS).isolate(1).cluster(0).send("n1", "set", new byte[] {2});
        pool.run(Duration.ofSeconds(7)).heal();
        pool.await(() -> pool.cluster(0).member("n1").orElseThrow().status().live(), HOUR);
        pool.cluster(0).send("n1", "set", new byte[] {3});
        pool.run(Duration.ofMinutes(1));
        assertEquals(handled.stream().sorted().toList(), handled);
        assertTrue(handled.contains((byte) 3));
    }

    /** After a graceful close, the peer's kernel goes on sending. */
    @Test
    void aReceiverDropsWhatArrivesOnALinkThatItsSenderHasReplaced() {
        List<Byte> handled = handled();
        Connection.Listener first = linkFromN0();
        first.onChunk(message(1));
        pool.run(SECOND);
        linkFromN0().onChunk(message(3));
        pool.run(SECOND);
        first.onChunk(message(2));
        pool.run(SECOND);
        assertEquals(List.of((byte) 1, (byte) 3), handled);
    }

    /** Records the frames of one claim, and delivers them again: the release on a new link, then the rest on the old one. */
    @Test
    void aClaimThatArrivesAfterItsReleaseIsDropped() {
        List<ByteBuffer> frames = new ArrayList<>();
        LinkAccess.tap(pool, (from, to, chunk) -> {
            if (from.index() == 0 && chunk.get(0) == FIRST && chunk.get(1) == Frame.Kind.LEASE.ordinal()) {
                frames.add(chunk.duplicate());
            }
        });
        pool.await(pool.cluster(0).leases().claim(List.of("job")), SECOND).close();
        pool.run(SECOND).pause(0);
        Connection.Listener old = linkFromN0();
        linkFromN0().onChunk(frames.remove(frames.size() - 1));
        frames.forEach(old::onChunk);
        assertEquals(List.of(), pool.run(SECOND).cluster(1).leases().claims(), "a released claim is listed");
    }

    private List<Byte> handled() {
        List<Byte> handled = new ArrayList<>();
        pool.cluster(1).onRequest("set", request -> {
            handled.add(request.payload()[0]);
            return null;
        });
        return handled;
    }

    private Connection.Listener linkFromN0() {
        Connection.Listener link = LinkAccess.accept(pool.cluster(1), new Connection() {
            @Override
            public boolean writable() {
                return true;
            }

            @Override
            public void write(byte[] prefix, byte[] body, int offset, int length) {}

            @Override
            public void close() {}
        });
        link.onChunk(ByteBuffer.wrap(HexFormat.of().parseHex("0100026e306e31")));
        return link;
    }

    /** A one-way message named {@code set}, whose id and payload are the number. */
    private static ByteBuffer message(int number) {
        return ByteBuffer.wrap(HexFormat.of().parseHex("040200000001000c01%016x736574%02x".formatted(number, number)));
    }
}
