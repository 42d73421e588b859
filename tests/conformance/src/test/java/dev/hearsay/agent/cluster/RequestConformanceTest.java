package dev.hearsay.agent.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.cluster.ClusterConformanceTest.Kind;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.message.HandlerFailedException;
import dev.hearsay.api.message.MemberUnreachableException;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.NoHandlerException;
import dev.hearsay.api.message.OverloadedException;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.message.RequestException;
import dev.hearsay.api.message.RequestTimeoutException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.core.Config;
import dev.hearsay.wire.GossipKey;
import dev.hearsay.wire.Keyring;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Requests behave alike over sockets and in virtual time. */
@SuppressWarnings("FutureReturnValueIgnored") // The handler shows what came of it.
class RequestConformanceTest {
    private static final RequestType<byte[], byte[]> HELD = RequestType.of("held");
    private static final byte[] ONE = {1};

    private final List<Request<byte[]>> held = new CopyOnWriteArrayList<>();
    private final CompletableFuture<byte[]> gate = new CompletableFuture<>();
    private Ground ground;
    private Cluster client;
    private Cluster server;
    private long arrivalRequests;

    private void start(Kind kind, MessageConfig limits) throws Exception {
        MessageConfig patient = limits.withTimeout(Duration.ofMinutes(1));
        ground = kind == Kind.SOCKETS
                ? new SocketGround(2, Config.lan(), patient)
                : new VirtualGround(2, Config.lan(), patient);
        client = ground.nodes().get(0);
        server = ground.nodes().get(1);
        server.onRequest("echo", Request::payload);
        server.onRequestAsync(HELD, request -> {
            held.add(request);
            return gate;
        });
        InetSocketAddress seed = server.self().address();
        ground.await(client.join(seed.getHostString() + ":" + seed.getPort())).orThrow();
        ground.await(client.ready());
        arrivalRequests = stat(server, "requests_in");
    }

    @AfterEach
    void stop() {
        ground.close();
    }

    private void echoes(byte[] payload) throws Exception {
        assertArrayEquals(payload, ground.await(client.request("n1", "echo", payload)));
    }

    private void fails(CompletableFuture<?> call, Class<? extends Exception> type, String text) {
        Throwable cause =
                assertThrows(ExecutionException.class, () -> ground.await(call)).getCause();
        assertTrue(assertInstanceOf(type, cause).getMessage().contains(text), cause::toString);
    }

    private CompletableFuture<byte[]> hold(int bytes) {
        int before = held.size();
        CompletableFuture<byte[]> call = client.request("n1", HELD, new byte[bytes]);
        ground.await("the handler has it", () -> held.size() > before);
        return call;
    }

    private static long stat(Cluster node, String name) {
        return Long.parseLong(node.stats().get("hearsay." + name));
    }

    @ParameterizedTest
    @EnumSource
    void payloadsOfAllSizesShareOneLink(Kind kind) throws Exception {
        start(kind, MessageConfig.DEFAULTS);
        for (int size : new int[] {0, 1, 61_439, 61_440, 61_441, 122_880, Request.MAX_BYTES}) {
            byte[] payload = new byte[size];
            new Random(size).nextBytes(payload);
            echoes(payload);
        }
        client.onRequest("who", request -> request.from().getBytes(UTF_8));
        assertEquals("n1", new String(ground.await(server.request("n0", "who", ONE)), UTF_8));
        assertEquals(1, stat(client, "links_opened"));
        assertEquals(arrivalRequests + 7, stat(server, "requests_in"));
        assertEquals(0, stat(server, "link_bytes_queued") + stat(server, "link_bytes_partial"));
        assertArrayEquals(ONE, ground.await(server.request("n1", "echo", ONE)));
    }

    @ParameterizedTest
    @EnumSource
    void eachFailureHasItsException(Kind kind) throws Exception {
        start(kind, MessageConfig.DEFAULTS);
        Cluster.Subscription broken = server.onRequest("broken", request -> {
            throw new IOException("disk full");
        });
        server.onRequest("huge", request -> new byte[Request.MAX_BYTES + 1]);
        fails(client.request("n1", "broken", ONE), HandlerFailedException.class, "IOException: disk full");
        fails(client.request("n1", "huge", ONE), HandlerFailedException.class, "reply has 16777217 bytes");
        broken.close();
        fails(client.request("n1", "broken", ONE), NoHandlerException.class, "'n1' has no handler for 'broken'");
        fails(client.send("n1", "broken", ONE), NoHandlerException.class, "no handler");
        fails(client.request("n9", "echo", ONE), MemberUnreachableException.class, "no member has that name");
        CompletableFuture<byte[]> call = hold(1);
        fails(
                client.request("n1", HELD.withTimeout(Duration.ofMillis(20)), ONE),
                RequestTimeoutException.class,
                "within 20 ms");
        server.close();
        fails(call, MemberUnreachableException.class, "cannot reach 'n1'");
        fails(client.request("n1", "echo", ONE), MemberUnreachableException.class, "cannot reach 'n1'");
    }

    @ParameterizedTest
    @EnumSource
    void badInputNamesItsRule(Kind kind) throws Exception {
        start(kind, MessageConfig.DEFAULTS);
        Map<String, Runnable> calls = Map.of(
                "payload has 17000000 bytes: must have at most 16777216 (16 MiB)",
                        () -> client.send("n1", "echo", new byte[17_000_000]),
                "request name has 0 bytes: must have 1 to 255", () -> client.request("n1", "", ONE),
                "request name has 256 bytes: must have 1 to 255",
                        () -> client.onRequest("é".repeat(128), Request::payload),
                "timeout is PT0S: must be more than zero, and at most a day", () -> HELD.withTimeout(Duration.ZERO),
                "maxLinks is 0: must be at least 1", () -> MessageConfig.DEFAULTS.withMaxLinks(0));
        calls.forEach((message, call) -> assertEquals(
                message, assertThrows(IllegalArgumentException.class, call::run).getMessage()));
        assertThrows(IllegalStateException.class, () -> server.onRequest("echo", Request::payload));
    }

    @ParameterizedTest
    @EnumSource
    void codecsConvertBothWays(Kind kind) throws Exception {
        start(kind, MessageConfig.DEFAULTS);
        Codec<Integer> number = new Codec<>() {
            @Override
            public byte[] encode(Integer value) {
                return Codec.TEXT.encode(value.toString());
            }

            @Override
            public Integer decode(byte[] bytes) {
                return Integer.valueOf(Codec.TEXT.decode(bytes));
            }
        };
        RequestType<Integer, Integer> twice = RequestType.of("twice", number, number);
        server.onRequest(twice, request -> 2 * request.payload());
        assertEquals(42, ground.await(client.request("n1", twice, 21)));
        fails(client.request("n1", "twice", ONE), HandlerFailedException.class, "NumberFormatException");
        fails(
                client.request("n1", RequestType.of("echo", Codec.TEXT, number), "many"),
                NumberFormatException.class,
                "many");
    }

    @ParameterizedTest
    @EnumSource
    void theHandlerSeesThatItsSenderGaveUp(Kind kind) throws Exception {
        start(kind, MessageConfig.DEFAULTS);
        hold(100_000).cancel(false);
        ground.await("cancelled", held.get(0)::isCancelled);
        CompletableFuture<byte[]> call = hold(1);
        assertFalse(held.get(1).isCancelled());
        client.close();
        fails(call, IllegalStateException.class, "closed");
        ground.await("cancelled by closing", held.get(1)::isCancelled);
        fails(client.request("n1", "echo", ONE), IllegalStateException.class, "closed");
    }

    @ParameterizedTest
    @EnumSource
    void bothSidesBoundWhatIsInFlight(Kind kind) throws Exception {
        start(kind, MessageConfig.DEFAULTS.withMaxRequestsInFlight(2).withMaxBytesInFlight(1000));
        CompletableFuture<byte[]> first = hold(600);
        fails(
                client.request("n1", HELD, new byte[401]),
                OverloadedException.class,
                "not sent: maxBytesInFlight is 1000");
        CompletableFuture<byte[]> second = hold(400);
        fails(client.request("n1", HELD, ONE), OverloadedException.class, "not sent: maxRequestsInFlight is 2");
        second.cancel(false);
        fails(client.request("n1", HELD, ONE), OverloadedException.class, "refused there: maxRequestsInFlight is 2");
        gate.complete(ONE);
        ground.await(first);
        echoes(new byte[600]);
    }

    @ParameterizedTest
    @EnumSource
    void aReplyWithoutRoomFailsOnlyItsRequest(Kind kind) throws Exception {
        start(kind, MessageConfig.DEFAULTS.withMaxBufferedBytes(100_000));
        server.onRequest("grow", request -> new byte[request.payload().length * 200_000]);
        fails(
                client.request("n1", "grow", ONE),
                RequestException.class,
                "reply was dropped: maxBufferedBytes is 100000");
        fails(
                client.request("n1", "grow", new byte[2]),
                RequestException.class,
                "reply was dropped: the connection's queue");
        echoes(new byte[100_000]);
        assertEquals(0, stat(client, "links_failed"));
    }

    @ParameterizedTest
    @EnumSource
    void messagesAreHandledInOrderOneAtATime(Kind kind) throws Exception {
        start(kind, MessageConfig.DEFAULTS);
        ground.await(client.send("n1", HELD, new byte[0]));
        List<Integer> sizes = IntStream.range(0, 200)
                .mapToObj(i -> i % 50 == 1 ? 200_000 + i : i)
                .toList();
        sizes.stream().skip(1).forEach(size -> client.send("n1", HELD, new byte[size]));
        ground.await("all have arrived", () -> stat(server, "requests_in") == arrivalRequests + 200 && !held.isEmpty());
        assertEquals(1, held.size());
        gate.complete(ONE);
        ground.await("all are handled", () -> held.size() == 200);
        assertEquals(
                sizes, held.stream().map(request -> request.payload().length).toList());
    }

    @ParameterizedTest
    @EnumSource
    void anIdleLinkClosesAndReopens(Kind kind) throws Exception {
        start(kind, MessageConfig.DEFAULTS.withIdleTimeout(Duration.ofMillis(100)));
        echoes(ONE);
        ground.await("closed", () -> stat(client, "links") + stat(server, "links") == 0);
        long opened = stat(client, "links_opened");
        echoes(ONE);
        assertEquals(opened + 1, stat(client, "links_opened"));
        assertEquals(0, stat(client, "links_failed") + stat(server, "links_failed"));
    }

    @ParameterizedTest
    @EnumSource
    void keysRotateUnderAnOpenLink(Kind kind) throws Exception {
        start(kind, MessageConfig.DEFAULTS);
        Keyring old = Keyring.of(GossipKey.of(new byte[16]));
        GossipKey next = GossipKey.of(new byte[32]);
        ground.nodes()
                .forEach(node -> node.wire(wire -> wire.toBuilder().keyring(old).build()));
        for (Keyring step : List.of(old.install(next), old.install(next).use(next), Keyring.of(next))) {
            for (Cluster node : ground.nodes()) {
                node.wire(wire -> wire.toBuilder().keyring(step).build());
                echoes(new byte[70_000]);
            }
        }
        assertEquals(1, stat(client, "links_opened"));
    }
}
