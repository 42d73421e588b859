package dev.hearsay.bench.requests;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.bench.Loopback;
import dev.hearsay.bench.detection.Spread;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A call to a key's three replicas beside a single request, and what routing and the probe address cost. */
public final class ReplicaCalls {
    private static final RequestType<byte[], byte[]> ECHO = RequestType.of("echo", Codec.BYTES, Codec.BYTES);
    private static final byte[] PAYLOAD = new byte[100];
    private static final String PROBES = "127.0.0.1:7475";
    private static final int ROUNDS = 15;
    private static final int WARM_ROUNDS = 5;
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private ReplicaCalls() {}

    /** Takes no arguments. */
    public static void main(String[] args) throws Exception {
        simulated();
        try (Loopback members = new Loopback(4)) {
            members.converge(60);
            members.nodes().forEach(each -> each.onRequest(ECHO, request -> request.payload()));
            Cluster caller = members.nodes().get(0);
            Map<String, Callable<?>> rows = new LinkedHashMap<>();
            calls(caller)
                    .forEach((name, call) -> rows.put(name, () -> call.get().join()));
            alternate("loopback, us", 1e3, 1000, rows);

            Partitions all = caller.partitions().build();
            Partitions serving = caller.partitions().amongServing().build();
            alternate(
                    "owner(key), ns",
                    1,
                    1_000_000,
                    rows("all", () -> all.owner("cart-42"), "amongServing", () -> serving.owner("cart-42")));
        }
        Cluster probed =
                Hearsay.builder().bind("127.0.0.1", 0).probeAddress(PROBES).open();
        try (probed) {
            alternate(
                    "probe address, ms",
                    1e6,
                    20,
                    rows("/readyz", () -> get("/readyz"), "/metrics", () -> get("/metrics")));
        }
    }

    private static Map<String, Callable<?>> rows(String one, Callable<?> first, String other, Callable<?> second) {
        Map<String, Callable<?>> rows = new LinkedHashMap<>();
        rows.put(one, first);
        rows.put(other, second);
        return rows;
    }

    private static byte[] get(String path) throws Exception {
        try (InputStream body = URI.create("http://" + PROBES + path).toURL().openStream()) {
            return body.readAllBytes();
        }
    }

    /** The caller is none of the key's replicas. */
    private static Map<String, Supplier<CompletableFuture<?>>> calls(Cluster caller) {
        Partitions ring = caller.partitions().replicas(3).noLoadLimit().build();
        String key = "k";
        for (int i = 0; ring.owners(key).contains(caller.self().name()); i++) {
            key = "k" + i;
        }
        String remote = key;
        List<String> replicas = ring.owners(key);
        Map<String, Supplier<CompletableFuture<?>>> calls = new LinkedHashMap<>();
        calls.put("one request", () -> caller.request(replicas.get(0), ECHO, PAYLOAD));
        calls.put("2 of 3 replicas", () -> ring.requestReplicas(remote, 2, ECHO, PAYLOAD));
        calls.put("3 of 3 replicas", () -> ring.requestReplicas(remote, 3, ECHO, PAYLOAD));
        calls.put(
                "three requests by hand",
                () -> CompletableFuture.allOf(replicas.stream()
                        .map(member -> caller.request(member, ECHO, PAYLOAD))
                        .toArray(CompletableFuture<?>[]::new)));
        return calls;
    }

    /** Each member has its own machine, and only the network takes time. */
    private static void simulated() {
        try (SimulatedClusters clusters =
                SimulatedClusters.of(4).seed(1).together().start()) {
            clusters.clusters().forEach(each -> each.onRequest(ECHO, request -> request.payload()));
            calls(clusters.cluster(0)).forEach((name, call) -> {
                List<Double> micros = new ArrayList<>();
                for (int i = 0; i < 1000; i++) {
                    Duration sent = clusters.run(Duration.ofMillis(10)).now();
                    clusters.await(call.get(), LIMIT);
                    micros.add(clusters.now().minus(sent).toNanos() / 1e3);
                }
                System.out.println("simulated LAN, us: " + name + ": " + Spread.of(micros));
            });
        }
    }

    private static void alternate(String title, double unitNanos, int times, Map<String, Callable<?>> rows)
            throws Exception {
        Map<String, List<Double>> means = new LinkedHashMap<>();
        for (int round = -WARM_ROUNDS; round < ROUNDS; round++) {
            for (Map.Entry<String, Callable<?>> row : rows.entrySet()) {
                long start = System.nanoTime();
                for (int i = 0; i < times; i++) {
                    row.getValue().call();
                }
                if (round >= 0) {
                    means.computeIfAbsent(row.getKey(), first -> new ArrayList<>())
                            .add((System.nanoTime() - start) / unitNanos / times);
                }
            }
        }
        means.forEach((name, values) -> System.out.println(title + ": " + name + ": " + Spread.of(values)));
    }
}
