package system;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateListener;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.api.message.MemberUnreachableException;
import dev.hearsay.api.message.NoHandlerException;
import dev.hearsay.api.message.OverloadedException;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.TopicListener;
import dev.hearsay.api.topic.TopicMessage;
import dev.hearsay.spring.HearsayListener;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The Spring application under test. It offers the public API under the agent's routes, and appends its callbacks to the
 * history. Spring does not stop its web server, so clients reach the node until the process is gone.
 */
@NullMarked
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class Application {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String PROCESS = System.getenv("PROCESS");

    public static void main(String[] arguments) throws InterruptedException {
        Leases leases =
                Leases.of(SpringApplication.run(Application.class, arguments).getBean(Cluster.class));
        while (!leases.voters().isEmpty()) {
            try (Lease lease = leases.hold("leader").join()) {
                use(lease);
            } catch (CompletionException | IllegalStateException e) {
                record("no_lease", Map.of("error", e.toString()));
            }
            Thread.sleep(300);
        }
    }

    /** Reads the clock before {@code isHeld()}, so that a pause cannot lengthen the recorded span. */
    private static void use(Lease lease) throws InterruptedException {
        double since = now();
        for (double until = since; lease.isHeld() && until < since + 8; until = now()) {
            record("held", Map.of("token", lease.token(), "since", since, "until", until));
            Thread.sleep(250);
        }
    }

    @HearsayListener("echo")
    String echo(Request<String> request) throws InterruptedException {
        long id = Long.parseLong(request.payload());
        record("handled", Map.of("id", id));
        Thread.sleep(id % 2 * 500);
        return request.payload();
    }

    @Bean
    Partitions partitions(Cluster cluster) {
        return Partitions.of(cluster)
                .amongService("application")
                .count(8)
                .onAcquire((partition, state) ->
                        record("acquired", Map.of("partition", partition, "state", new String(state, UTF_8))))
                .onRelease(partition -> {
                    String state = PROCESS + " at " + now();
                    record("released", Map.of("partition", partition, "state", state));
                    return state.getBytes(UTF_8);
                })
                .onRequest("echo", request -> {
                    record("handled", Map.of("id", Long.parseLong(request.key()), "partition", request.partition()));
                    return request.payload();
                })
                .build();
    }

    @Bean
    Cluster.Subscription news(Cluster cluster) {
        return cluster.topic("news", Codec.TEXT).subscribe(new TopicListener<>() {
            @Override
            public void onMessage(TopicMessage<String> message) {
                String session = message.publisher() + "/" + message.session();
                long id = Long.parseLong(message.payload());
                record("delivered", Map.of("session", session, "first", message.sequence(), "count", 1, "id", id));
            }

            @Override
            public void onGap(Gap gap) {
                String session = gap.publisher() + "/" + gap.session();
                record("delivered", Map.of("session", session, "first", gap.first(), "count", gap.count()));
            }
        });
    }

    @Bean
    HttpServer server(Cluster cluster, Partitions partitions, ApplicationAvailability availability) throws IOException {
        Routes routes = new Routes(cluster, partitions);
        HttpServer server = HttpServer.create(new InetSocketAddress(7474), 0);
        server.setExecutor(Executors.newCachedThreadPool());
        server.createContext("/readyz", exchange -> {
            ReadinessState state = availability.getReadinessState();
            reply(exchange, state == ReadinessState.ACCEPTING_TRAFFIC ? 200 : 503, state.name());
        });
        server.createContext("/v1/stream", routes::watch);
        server.createContext("/v1/", routes::handle);
        server.start();
        return server;
    }

    @Profile("jobs")
    @Configuration(proxyBeanMethods = false)
    @EnableScheduling
    @EnableSchedulerLock(defaultLockAtMostFor = "1h")
    public static class Jobs {
        @Scheduled(cron = "*/10 * * * * *")
        @SchedulerLock(name = "report", lockAtLeastFor = "9s")
        public void report() {
            record("job", Map.of("slot", System.currentTimeMillis() / 10_000));
        }
    }

    private record Routes(Cluster cluster, Partitions partitions) {
        void handle(HttpExchange exchange) throws IOException {
            String[] path = exchange.getRequestURI()
                    .getPath()
                    .replaceFirst("/v1/(state/|agent/)?", "")
                    .split("/");
            JsonNode body = JSON.readTree(exchange.getRequestBody().readAllBytes());
            try {
                Object result = answer(exchange.getRequestMethod(), path, body);
                reply(exchange, result.equals(false) ? 404 : 200, result);
            } catch (RuntimeException e) {
                Throwable cause = e instanceof CompletionException ? e.getCause() : e;
                boolean notRun = cause instanceof NoHandlerException
                        || cause instanceof OverloadedException
                        || (cause instanceof MemberUnreachableException unreachable && !unreachable.sent());
                reply(exchange, notRun ? 429 : 500, String.valueOf(cause));
            }
        }

        /** Returns the body of the answer, or false for "not found". */
        private Object answer(String method, String[] path, JsonNode body) {
            String value = body.path("value").asString("");
            byte[] payload = value.getBytes(UTF_8);
            var state = cluster.state();
            return switch (method + " " + path[0]) {
                case "GET maps" -> read(path);
                case "PUT maps" ->
                    state.map(path[1], Codec.TEXT)
                            .put(path[2], value)
                            .thenApply(done -> true)
                            .join();
                case "DELETE maps" ->
                    state.map(path[1], Codec.TEXT).remove(path[2]).join();
                case "GET counters" -> Map.of("value", state.counter(path[1]).value());
                case "POST counters" ->
                    state.counter(path[1]).add(body.get("amount").asLong()).join();
                case "POST services" -> {
                    Service service = Service.of(
                            body.get("name").asString(), body.get("port").asInt());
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
                    new String(cluster.request(path[1], "echo", payload).join(), UTF_8);
                case "POST partitions" ->
                    new String(partitions.request(value, "echo", payload).join(), UTF_8);
                case "POST topics" ->
                    cluster.topic(path[1])
                            .publish(payload)
                            .thenApply(done -> true)
                            .join();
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

        void watch(HttpExchange exchange) throws IOException {
            exchange.sendResponseHeaders(200, 0);
            OutputStream out = exchange.getResponseBody();
            cluster.state().watch(new StateListener() {
                @Override
                public void onChange(StateChange change) {
                    if (change.collection().startsWith("map")) {
                        var event = Map.of(
                                "collection",
                                change.collection(),
                                "key",
                                change.toMap().get("key"),
                                "value",
                                Optional.ofNullable(change.after(Codec.TEXT)));
                        writeLine(out, "data: " + JSON.writeValueAsString(event));
                    }
                }

                @Override
                public void onGap(long lost) {
                    writeLine(out, "event: gap");
                }
            });
            writeLine(out, "retry: 2000");
        }
    }

    private static void reply(HttpExchange exchange, int status, Object body) throws IOException {
        try (exchange) {
            byte[] bytes = JSON.writeValueAsBytes(body);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    private static void record(String type, Map<String, Object> fields) {
        Map<String, Object> event = new HashMap<>(fields);
        event.putAll(Map.of("type", type, "process", PROCESS, "at", now()));
        try (OutputStream history = new FileOutputStream(System.getenv("HISTORY"), true)) {
            writeLine(history, JSON.writeValueAsString(event));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void writeLine(OutputStream out, String line) {
        synchronized (out) {
            try {
                out.write((line + "\n").getBytes(UTF_8));
                out.flush();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Seconds of Linux's monotonic clock, which all processes share. */
    private static double now() {
        return System.nanoTime() / 1e9;
    }
}
