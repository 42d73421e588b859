package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Admission;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.message.MemberUnreachableException;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.core.Config;
import dev.hearsay.wire.GossipKey;
import dev.hearsay.wire.Keyring;
import dev.hearsay.wire.WireConfig;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What links do that virtual time cannot show: labels, keys, admission and threads. */
class LinksOverSocketsTest {
    private static final byte[] ONE = {1};
    private static final WireConfig GUARDED = WireConfig.PLAIN.toBuilder()
            .label("blue")
            .keyring(Keyring.of(GossipKey.of(new byte[16])))
            .build();

    private final Nodes nodes = new Nodes();
    private Cluster client;
    private Cluster server;

    private void start(UnaryOperator<Hearsay.Builder> both) throws Exception {
        client = nodes.start(both.apply(Nodes.builder("client").config(Config.lan())));
        server = nodes.start(both.apply(Nodes.builder("server").config(Config.lan())));
        server.onRequest("echo", Request::payload);
        Nodes.join(client, server);
        client.ready().join();
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private String refusal() {
        long before = Nodes.stat(server, "hearsay.requests_in");
        Throwable cause = assertThrows(CompletionException.class, client.request("server", "echo", ONE)::join)
                .getCause();
        assertEquals(before, Nodes.stat(server, "hearsay.requests_in"));
        return assertInstanceOf(MemberUnreachableException.class, cause).getMessage();
    }

    @Test
    void aLinkNeedsTheLabelAndTheKey() throws Exception {
        start(builder ->
                builder.wire(GUARDED).messages(MessageConfig.DEFAULTS.withIdleTimeout(Duration.ofMillis(100))));
        Await.until(
                "the arrival's link is closed",
                () -> Nodes.stat(client, "hearsay.links") + Nodes.stat(server, "hearsay.links") == 0);
        long opened = Nodes.stat(server, "hearsay.links_opened");
        client.wire(wire -> GUARDED.toBuilder().label("green").build());
        assertTrue(refusal().contains("label"));
        client.wire(wire -> WireConfig.PLAIN.toBuilder().label("blue").build());
        refusal();
        assertEquals(opened, Nodes.stat(server, "hearsay.links_opened"));
        client.wire(wire -> GUARDED);
        assertArrayEquals(ONE, client.request("server", "echo", ONE).join());
    }

    @Test
    void aMemberThatIsNotAdmittedGetsNoLink() throws Exception {
        // The server waits half of this for news of the client before it refuses.
        Config brief =
                Nodes.FAST.toBuilder().streamTimeout(Duration.ofSeconds(1)).build();
        server = nodes.start(Nodes.builder("server").config(brief).admission(new Admission() {
            @Override
            public Optional<String> refuse(ClusterMember member) {
                return Optional.of(member.name()).filter("client"::equals);
            }
        }));
        client = nodes.start(Nodes.builder("client").config(Config.lan()));
        Nodes.contact(client, server);
        assertEquals("cannot reach 'server': it refused to connect: 'client' is not among its members", refusal());
    }

    @Test
    void aLinkMustComeFromAnAllowedAddress() throws Exception {
        Loopback.assumeAddress("127.0.1.1");
        server = nodes.start(Nodes.builder("server").config(Config.lan()).allow("127.0.0.0/24"));
        server.onRequest("echo", Request::payload);
        client = nodes.start(Nodes.builder("client").config(Config.lan()).bind("127.0.1.1", 0));
        Cluster inside = nodes.start(Nodes.builder("inside").config(Config.lan()));
        Nodes.join(inside, server);
        inside.ready().join();
        assertArrayEquals(ONE, inside.request("server", "echo", ONE).join());
        Nodes.join(client, inside);
        assertTrue(refusal().contains("does not admit this address"));
        assertTrue(server.conditions().current().toString().contains("for requests from 127.0.1.1"));
        assertEquals(1, Nodes.stat(server, "hearsay.links_opened"), "only the link from inside");
    }

    @Test
    void aSmallRequestOvertakesALargeOne() throws Exception {
        start(builder -> builder.executor(Runnable::run));
        List<Integer> sizes = new CopyOnWriteArrayList<>();
        server.onRequest("size", request -> {
            sizes.add(request.payload().length);
            return null;
        });
        // Both start in one round of the client's loop.
        client.onRequestAsync(
                RequestType.of("go"),
                request -> client.request("server", "size", new byte[Request.MAX_BYTES])
                        .thenCombine(client.request("server", "size", ONE), (a, b) -> b));
        server.request("client", "go", ONE).join();
        assertEquals(List.of(1, Request.MAX_BYTES), sizes);
    }

    @Test
    void handlersMayWaitForRequestsOfTheirOwn() throws Exception {
        start(builder -> builder);
        client.onRequest(
                "forward",
                request -> client.request("server", "echo", request.payload()).get());
        List<CompletableFuture<byte[]>> calls = IntStream.range(0, 8)
                .mapToObj(i -> server.request("client", "forward", new byte[i]))
                .toList();
        for (int i = 0; i < calls.size(); i++) {
            assertEquals(i, calls.get(i).join().length);
        }
    }

    @Test
    void aFutureThatWasWaitedForStillCompletesOthers() throws Exception {
        start(builder -> builder);
        for (int i = 0; i < 200; i++) {
            CompletableFuture<byte[]> call = client.request("server", "echo", ONE);
            try {
                call.get(5L * i, TimeUnit.MICROSECONDS);
            } catch (TimeoutException e) {
                // The waiter leaves before, with and after the reply.
            }
            assertEquals(
                    1,
                    CompletableFuture.allOf(call)
                            .thenApply(done -> call.join().length)
                            .get(20, TimeUnit.SECONDS));
        }
    }
}
