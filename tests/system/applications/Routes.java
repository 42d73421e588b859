package system;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.HearsayFailure;
import dev.hearsay.api.State;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateListener;
import dev.hearsay.api.UnconfirmedWriteException;
import dev.hearsay.api.message.MemberUnreachableException;
import dev.hearsay.api.message.NoHandlerException;
import dev.hearsay.api.message.OverloadedException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.service.Service;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.JsonNode;

/** Offers the public API under the agent's routes. Nobody stops the server, so clients reach the node until the process is gone. */
@NullMarked
record Routes(Cluster cluster, Partitions partitions) {
    static final int PORT = 7474;

    private static final RequestType<byte[], byte[]> ECHO = RequestType.of("echo");
    /** The gossip key of the fixed scenarios. It is public. */
    static final String KEY = "AAECAwQFBgcICQoLDA0ODw==";

    /** Encrypting the largest request and its reply takes seconds on a busy machine. */
    private static final RequestType<byte[], byte[]> LARGE_ECHO = ECHO.withTimeout(Duration.ofMinutes(3));

    HttpServer serve(BooleanSupplier ready) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(PORT), 0);
        server.setExecutor(Executors.newCachedThreadPool());
        server.createContext("/readyz", exchange -> reply(exchange, ready.getAsBoolean() ? 200 : 503, ""));
        server.createContext("/v1/stream", this::watch);
        server.createContext("/v1/", this::handle);
        server.start();
        return server;
    }

    private void handle(HttpExchange exchange) throws IOException {
        String[] path = exchange.getRequestURI()
                .getPath()
                .replaceFirst("/v1/(state/|agent/)?", "")
                .split("/");
        JsonNode body = History.JSON.readTree(exchange.getRequestBody().readAllBytes());
        try {
            boolean copied = !"confirm=0".equals(exchange.getRequestURI().getQuery());
            State state = copied ? cluster.state() : cluster.state().confirmedBy(0);
            Object result = answer(exchange.getRequestMethod(), path, body, state);
            reply(exchange, result.equals(false) ? 404 : 200, result);
        } catch (RuntimeException e) {
            Throwable cause = e instanceof CompletionException ? e.getCause() : e;
            boolean notRun = cause instanceof NoHandlerException
                    || cause instanceof OverloadedException
                    || (cause instanceof MemberUnreachableException unreachable && !unreachable.sent());
            boolean notNow = cause instanceof IllegalStateException
                    && cause instanceof HearsayFailure failure
                    && failure.retryMayHelp();
            int status = notRun ? 429 : notNow ? 503 : cause instanceof UnconfirmedWriteException ? 504 : 500;
            reply(exchange, status, String.valueOf(cause));
        }
    }

    /** Returns the body of the answer, or false for "not found". */
    private Object answer(String method, String[] path, JsonNode body, State state) {
        String value = body.path("value").asString("");
        byte[] payload = Payloads.of(value, body.path("size").asInt(0));
        return switch (method + " " + path[0]) {
            case "GET maps" -> read(path);
            case "PUT maps" ->
                state.map(path[1], Codec.TEXT)
                        .put(path[2], value)
                        .thenApply(done -> true)
                        .join();
            case "DELETE maps" -> state.map(path[1], Codec.TEXT).remove(path[2]).join();
            case "GET counters" -> Map.of("value", state.counter(path[1]).value());
            case "POST counters" ->
                state.counter(path[1]).add(body.get("amount").asLong()).join();
            case "POST services" -> {
                Service service =
                        Service.of(body.get("name").asString(), body.get("port").asInt());
                yield cluster.services()
                        .register(service)
                        .thenApply(done -> true)
                        .join();
            }
            case "DELETE services" -> cluster.services().deregister(path[1]).join();
            case "GET services" ->
                Map.of(
                        "instances",
                        cluster.services().allInstances(path[1]).stream()
                                .map(each -> Map.of("member", each.member(), "port", each.port()))
                                .toList());
            case "GET members" ->
                Map.of(
                        "members",
                        cluster.members().stream()
                                .map(each -> Map.of(
                                        "name",
                                        each.name(),
                                        "tags",
                                        each.tags(),
                                        "status",
                                        each.status().name().toLowerCase(Locale.ROOT)))
                                .toList());
            case "POST members" ->
                Payloads.label(cluster.request(path[1], payload.length > 1 << 20 ? LARGE_ECHO : ECHO, payload)
                        .join());
            case "POST partitions" ->
                Payloads.label(partitions.request(value, "echo", payload).join());
            case "POST topics" ->
                cluster.topic(path[1]).publish(payload).thenApply(done -> true).join();
            case "PUT next-state" ->
                Callbacks.NEXT_STATE.getAndSet(body.get("bytes").asInt());
            case "GET largest-state" -> Callbacks.LARGEST_STATE.get();
            default -> throw new IllegalArgumentException("no such route");
        };
    }

    private Object read(String[] path) {
        var map = cluster.state().map(path[1], Codec.TEXT);
        if (path.length > 2) {
            String value = map.get(path[2]);
            return value == null ? false : Map.of("value", value);
        }
        return Map.of(
                "entries",
                map.all().entrySet().stream()
                        .map(each -> Map.of("key", each.getKey(), "value", each.getValue()))
                        .toList());
    }

    private void watch(HttpExchange exchange) throws IOException {
        exchange.sendResponseHeaders(200, 0);
        OutputStream out = exchange.getResponseBody();
        cluster.state().watch(new StateListener() {
            @Override
            public void onChange(StateChange change) {
                if (change.collection().startsWith("map")) {
                    Callbacks.awaitDatabase(1, 5);
                    var event = Map.of(
                            "collection",
                            change.collection(),
                            "key",
                            change.toMap().get("key"),
                            "value",
                            Optional.ofNullable(change.after(Codec.TEXT)));
                    History.writeLine(out, "data: " + History.JSON.writeValueAsString(event));
                }
            }

            @Override
            public void onGap(long lost) {
                History.writeLine(out, "event: gap");
            }
        });
        History.writeLine(out, "retry: 2000");
    }

    private static void reply(HttpExchange exchange, int status, Object body) throws IOException {
        try (exchange) {
            byte[] bytes = History.JSON.writeValueAsBytes(body);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }
}
