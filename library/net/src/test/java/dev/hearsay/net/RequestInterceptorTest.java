package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.message.RequestInterceptor;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A thread's context follows its requests. */
class RequestInterceptorTest {
    private static final RequestType<String, String> ASK =
            RequestType.of("ask", Codec.TEXT, Codec.TEXT).withTimeout(Duration.ofMinutes(1));
    private static final ThreadLocal<Map<String, String>> CONTEXT = ThreadLocal.withInitial(Map::of);

    private final List<String> sent = new CopyOnWriteArrayList<>();
    private final List<String> handled = new CopyOnWriteArrayList<>();
    private final Cluster caller =
            Nodes.builder("caller").interceptor(new Propagator()).start();
    private final Cluster traced = Nodes.builder("traced")
            .tag("role", "holder")
            .interceptor(new Propagator())
            .start();

    private final class Propagator implements RequestInterceptor {
        @Override
        public <R> CompletableFuture<R> send(String name, Function<Map<String, String>, CompletableFuture<R>> send) {
            sent.add(name);
            return send.apply(CONTEXT.get());
        }

        @Override
        public <R> CompletionStage<R> handle(String name, Request<?> request, Callable<CompletionStage<R>> handler)
                throws Exception {
            handled.add(name);
            CONTEXT.set(request.headers());
            try {
                return handler.call();
            } finally {
                CONTEXT.remove();
            }
        }
    }

    @BeforeEach
    void join() {
        traced.tag("changed", "tags keep the capability").join();
        caller.join(Nodes.address(traced)).join().orThrow();
        traced.onRequest(ASK, request -> CONTEXT.get().toString());
    }

    @AfterEach
    void stop() {
        Crash.now(caller);
        Crash.now(traced);
    }

    @Test
    void headers_follow_requests_and_messages() throws Exception {
        CONTEXT.set(Map.of("trace", "ü1"));
        assertEquals("{trace=ü1}", caller.request("traced", ASK, "").join());
        assertEquals("{trace=ü1}", traced.request("traced", ASK, "").join());

        CompletableFuture<Map<String, String>> heard = new CompletableFuture<>();
        traced.onRequest("tell", request -> {
            heard.complete(CONTEXT.get());
            return request.payload();
        });
        caller.send("traced", "tell", new byte[0]).join();
        assertEquals(CONTEXT.get(), heard.get(1, TimeUnit.MINUTES));
    }

    @Test
    void a_request_to_a_key_is_intercepted_once_under_its_own_name() {
        CONTEXT.set(Map.of("trace", "ü1"));
        Partitions keys = partitions(caller);
        partitions(traced);

        assertEquals("traced {trace=ü1}", keys.request("key", ASK, "").join());
        assertEquals(List.of("ask"), sent);
    }

    @Test
    void an_entity_loads_and_handles_within_one_interception() {
        CONTEXT.set(Map.of("trace", "1"));
        traced.entities("lot", key -> "load " + CONTEXT.get())
                .onRequest(ASK, (loaded, nothing) -> loaded + ", handler " + CONTEXT.get())
                .build();

        assertEquals(
                "load {trace=1}, handler {trace=1}",
                caller.entities("lot").request("key", ASK, "").join());
        assertEquals(List.of("ask"), sent);
        assertEquals(List.of("ask"), handled);
    }

    private static Partitions partitions(Cluster node) {
        return node.partitions()
                .among("role", "holder")
                .onRequest(ASK, request -> node.self().name() + " " + CONTEXT.get())
                .build();
    }

    @Test
    void a_member_without_the_capability_gets_no_headers() {
        CONTEXT.set(Map.of("trace", "ü1"));
        try (Cluster plain = Nodes.builder("plain").start()) {
            plain.onRequest(ASK, request -> request.headers().toString());
            caller.join(Nodes.address(plain)).join().orThrow();

            assertEquals("{}", caller.request("plain", ASK, "").join());
        }
    }

    @Test
    void the_largest_header_is_left_out_beyond_the_limit() {
        String fitting = "x".repeat(RequestInterceptor.MAX_HEADER_BYTES - 8 - "trace1baggage".length());
        CONTEXT.set(Map.of("baggage", fitting, "trace", "1"));
        assertEquals(
                "{trace=1, baggage=" + fitting + "}",
                caller.request("traced", ASK, "").join());

        CONTEXT.set(Map.of("baggage", fitting + "x", "trace", "1"));
        assertEquals("{trace=1}", caller.request("traced", ASK, "").join());
    }
}
