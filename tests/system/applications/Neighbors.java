package system;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** Calls other members in each way that needs a link. Its partitions count in memory. Arguments: name, address, seeds. */
public class Neighbors {
    private static final RequestType<String, String> COUNT = RequestType.of("count", Codec.TEXT, Codec.TEXT);

    public static void main(String[] args) throws Exception {
        Cluster cluster = Hearsay.builder()
                .name(args[0])
                .bind(args[1], 7946)
                .encrypt(Routes.KEY)
                .seeds(args[2])
                .open();
        Map<Integer, Integer> counts = new ConcurrentHashMap<>();
        Partitions partitions = cluster.partitions()
                .amongAll()
                .count(32)
                .onAcquire(Codec.TEXT, (partition, count) -> counts.put(partition, Integer.valueOf(count.orElse("0"))))
                .onRelease(Codec.TEXT, partition -> String.valueOf(counts.remove(partition)))
                .onConflict(Codec.TEXT, (older, newer) -> Integer.parseInt(older) >= Integer.parseInt(newer) ? older : newer)
                .onRequest(COUNT, request -> request.partition() + " " + counts.merge(request.partition(), 1, Integer::sum))
                .build();
        cluster.onRequest("length", request -> String.valueOf(request.payload().length).getBytes());

        HttpServer http = HttpServer.create(new InetSocketAddress(Routes.PORT), 0);
        http.setExecutor(Executors.newCachedThreadPool());
        route(http, "/readyz", query -> "ready");
        route(http, "/conditions", query -> cluster.conditions().current());
        route(http, "/count", key -> partitions.request(key, COUNT, "").join());
        route(http, "/call", member -> new String(cluster.request(member, "length", new byte[100_000]).join()));
        route(http, "/claim", name -> {
            try (var claim = cluster.leases().claim(List.of(name)).join()) {
                return claim.isHeld();
            }
        });
        http.start();
        cluster.onShutdown(() -> http.stop(1));
    }

    private static void route(HttpServer http, String path, Function<String, Object> answer) {
        http.createContext(path, call -> {
            try {
                reply(call, 200, answer.apply(call.getRequestURI().getQuery()));
            } catch (RuntimeException e) {
                reply(call, 500, e);
            }
        });
    }

    private static void reply(HttpExchange call, int status, Object answer) throws IOException {
        try (call) {
            byte[] body = answer.toString().getBytes();
            call.sendResponseHeaders(status, body.length);
            call.getResponseBody().write(body);
        }
    }
}
