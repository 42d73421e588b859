package dev.hearsay.examples.dynamo;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.hearsay.api.message.HandlerFailedException;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;

/** The store for curl. */
record HttpApi(Coordinator store, Replica replica) implements HttpHandler {
    static final int MAX_VALUE_BYTES = 65_536;
    private static final String USAGE = "use GET, PUT or DELETE /kv/KEY, or GET /local/KEY, without parameters";

    record Reply(List<String> values, String context, List<String> owners) {}

    @Override
    public void handle(HttpExchange http) throws IOException {
        try {
            String[] path = http.getRequestURI().getPath().split("/", 3);
            require(
                    path.length == 3
                            && !path[2].isEmpty()
                            && http.getRequestURI().getQuery() == null,
                    USAGE);
            Versions found = call(http.getRequestMethod() + " " + path[1], path[2], http);
            StringJoiner context = new StringJoiner(",");
            found.clock().forEach((writer, counter) -> context.add(writer + ":" + counter));
            int status = found.siblings().isEmpty() && http.getRequestMethod().equals("GET") ? 404 : 200;
            List<String> owners = store.ring().owners(path[2]);
            reply(http, status, new Reply(found.values(), context.toString(), owners));
        } catch (IllegalArgumentException e) {
            reply(http, 400, Map.of("error", e.getMessage()));
        } catch (CompletionException e) {
            Throwable cause = Objects.requireNonNull(e.getCause());
            reply(http, cause instanceof HandlerFailedException ? 409 : 503, Map.of("error", cause.getMessage()));
        }
    }

    private Versions call(String route, String key, HttpExchange http) throws IOException {
        Map<String, Long> context = new TreeMap<>();
        String header = String.join(",", http.getRequestHeaders().getOrDefault("Context", List.of()));
        for (String entry : header.isEmpty() ? new String[0] : header.split(",", -1)) {
            require(entry.matches("[0-9a-f]{1,16}:[0-9]{1,15}"), "Context must be the context of an earlier answer");
            context.put(entry.split(":", 2)[0], Long.valueOf(entry.split(":", 2)[1]));
        }
        require(!route.equals("DELETE kv") || !context.isEmpty(), "DELETE needs the header Context, from a read");
        return switch (route) {
            case "GET kv" -> store.get(key).join();
            case "PUT kv" -> store.put(key, context, List.of(value(http))).join();
            case "DELETE kv" -> store.put(key, context, List.of()).join();
            case "GET local" -> replica.read(key);
            default -> throw new IllegalArgumentException(USAGE);
        };
    }

    private static String value(HttpExchange http) throws IOException {
        byte[] body = http.getRequestBody().readNBytes(MAX_VALUE_BYTES + 1);
        require(body.length <= MAX_VALUE_BYTES, "a value has at most " + MAX_VALUE_BYTES + " bytes");
        require(Arrays.equals(body, new String(body, UTF_8).getBytes(UTF_8)), "a value must be text in UTF-8");
        return new String(body, UTF_8);
    }

    private static void require(boolean condition, String rule) {
        if (!condition) {
            throw new IllegalArgumentException(rule);
        }
    }

    private static void reply(HttpExchange http, int status, Object body) throws IOException {
        try (http) {
            http.getResponseHeaders().set("Content-Type", "application/json");
            http.sendResponseHeaders(status, 0);
            http.getResponseBody().write((Json.GSON.toJson(body) + "\n").getBytes(UTF_8));
        }
    }
}
