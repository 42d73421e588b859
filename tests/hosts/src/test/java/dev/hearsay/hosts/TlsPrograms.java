package dev.hearsay.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.Hearsay;
import dev.hearsay.TransportMode;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Delegate;
import dev.hearsay.api.MemberlistCluster;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.net.Await;
import dev.hearsay.net.HearsayRuntime;
import dev.hearsay.net.TestCa;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** The applications of {@link TcpAndTlsTest}. Each runs in a JVM of its own. */
final class TlsPrograms {
    private final Map<Integer, Cluster> serving = new ConcurrentHashMap<>();
    private final Map<List<Integer>, Load> loads = new HashMap<>();

    /** Members in separate processes do not share the thread for handshakes either. */
    private final List<HearsayRuntime> runtimes =
            List.of(HearsayRuntime.create(), HearsayRuntime.create(), HearsayRuntime.create());

    /** One member's requests to another. Each follows the answer to the last, which takes at least 10 ms. */
    private record Load(AtomicLong answers, CompletableFuture<Void> ended) {}

    private TlsPrograms() {}

    public static void main(String[] args) throws Exception {
        switch (args[0]) {
            case "holder" -> hold(args[1]);
            case "peer" -> meetAlertmanagers(Path.of(args[1]));
            default -> new TlsPrograms().migrateAndRenew(Path.of(args[1]));
        }
    }

    private static void hold(String address) throws IOException {
        Cluster node = Hearsay.builder()
                .encrypt(Network.KEY)
                .bind(address)
                .transport(TransportMode.TCP)
                .start();
        Await.until(
                "it joins",
                Network.BOUND,
                () -> node.join("10.1.0.1")
                        .thenApply(result -> node.members().size() == 3)
                        .join());
        node.listen(
                event -> System.out.println(event.kind() + " " + event.member().name()));
        node.partitions()
                .amongAll()
                .onConflictKeepOlder()
                .count(9)
                .onAcquire((partition, state) -> System.out.println("acquired " + partition + " " + System.nanoTime()))
                .onRelease(partition -> {
                    System.out.println("released " + partition + " " + System.nanoTime());
                    return new byte[1];
                })
                .build();
        var _ = Executors.newSingleThreadScheduledExecutor()
                .scheduleWithFixedDelay(
                        () -> System.out.println("alive "
                                + node.members().stream()
                                        .filter(member -> member.status() == ClusterMember.Status.ALIVE)
                                        .count()),
                        0,
                        1,
                        TimeUnit.SECONDS);
    }

    /** Hears a silence, and sends it on under another id. */
    private static void meetAlertmanagers(Path issued) throws IOException {
        AtomicBoolean copied = new AtomicBoolean();
        Cluster node = Hearsay.builder()
                .name("hearsay")
                .bind("127.0.0.1")
                .tls(TestCa.config(issued))
                .startMemberlist(new Delegate() {
                    @Override
                    public void onMessage(MemberlistCluster cluster, byte[] content) {
                        String text = new String(content, StandardCharsets.ISO_8859_1);
                        if (text.contains("original") && !copied.getAndSet(true)) {
                            byte[] copy = text.replace("original", "our-copy")
                                    .replaceFirst("-[0-9a-f]{12}", "-000000000000")
                                    .getBytes(StandardCharsets.ISO_8859_1);
                            String other = cluster.members().stream()
                                    .map(ClusterMember::name)
                                    .filter(name -> !name.equals("hearsay"))
                                    .findFirst()
                                    .orElseThrow();
                            cluster.sendReliably(other, copy).join();
                            System.out.println("copied");
                        }
                    }
                });
        Await.until(
                "it joins",
                Network.BOUND,
                () -> node.join("127.0.0.1:9101", "127.0.0.1:9102").join().contacted() == 2);
        // Fallback pings would hide packets that do not arrive.
        Await.until("packets are answered", Network.BOUND, () -> stat(node, "acks_received") >= 5);
        System.out.println("joined with " + stat(node, "packet_dials") + " connections");
        System.in.read();
    }

    private void migrateAndRenew(Path folder) throws Exception {
        TestCa old = new TestCa(folder);
        TestCa next = new TestCa(folder);
        for (TransportMode mode : List.of(TransportMode.UDP, TransportMode.MIXED, TransportMode.TCP)) {
            for (int i = 0; i < 3; i++) {
                restart(i, mode, TestCa.mount(folder.resolve("n" + i), old.issue("n" + i)));
            }
        }
        // A mixed member finds a seed that has moved on.
        restart(0, TransportMode.MIXED, folder.resolve("n0"));
        restart(0, TransportMode.TCP, folder.resolve("n0"));
        long linksFailed = sum("links_failed");
        renew(folder, 1, old, old, next);
        renew(folder, 2, next, old, next);
        // A link that is moving when its other end renews moves again at the next poll. The manual allows 30 s for
        // that, and these answers take at least 10 s.
        awaitAnswers(1000);
        renew(folder, 3, next, next);
        assertEquals(linksFailed, sum("links_failed"));
        try (Cluster late = Hearsay.builder()
                .name("late")
                .bind("127.0.0.1", 0)
                .tls(TestCa.config(TestCa.trusting(old.issue("late"), old, next)))
                .start()) {
            assertEquals(0, late.join("127.0.0.1:8000").join().contacted());
        }
        serving.clear();
        loads.values().forEach(load -> load.ended().join());
    }

    /** Drains a member, as a load balancer does, and replaces it. The others keep calling each other. */
    private void restart(int index, TransportMode mode, Path issued) {
        Cluster before = serving.remove(index);
        if (before != null) {
            loads.forEach((pair, load) -> {
                if (pair.contains(index)) {
                    load.ended().join();
                }
            });
            before.leave().join();
            before.close();
        }
        Hearsay.Builder builder = Hearsay.builder()
                .name("n" + index)
                .bind("127.0.0.1", 8000 + index)
                .runtime(runtimes.get(index))
                .transport(mode)
                .tag("mode", mode.name())
                .messages(MessageConfig.DEFAULTS.withTimeout(Network.BOUND));
        Cluster node = (mode == TransportMode.UDP
                        ? builder
                        : builder.tls(TestCa.config(issued).withMemberName("{member}.test")))
                .start();
        node.onRequestAsync(
                RequestType.of("echo"),
                request -> new CompletableFuture<byte[]>()
                        .completeOnTimeout(request.payload(), 10, TimeUnit.MILLISECONDS));
        Map<Integer, Cluster> others = Map.copyOf(serving);
        serving.put(index, node);
        others.keySet().stream()
                .limit(1)
                .forEach(seed -> node.join("127.0.0.1:" + (8000 + seed)).join().orThrow());
        others.forEach((number, other) -> {
            Await.until(
                    "it is known",
                    Network.BOUND,
                    () -> other.member("n" + index)
                            .filter(member -> member.status() == ClusterMember.Status.ALIVE
                                    && member.tags().equals(node.self().tags()))
                            .isPresent());
            for (List<Integer> pair : List.of(List.of(index, number), List.of(number, index))) {
                loads.put(pair, new Load(new AtomicLong(), new CompletableFuture<>()));
                call(pair.get(0), pair.get(1), loads.get(pair));
            }
        });
        // Handshakes run newest first, so the next member's would overtake those of a link that is still opening.
        awaitAnswers(10);
    }

    private void call(int from, int to, Load load) {
        Cluster caller = serving.get(from);
        if (caller == null || !serving.containsKey(to)) {
            load.ended().complete(null);
            return;
        }
        var _ = caller.request("n" + to, "echo", new byte[100]).whenComplete((answer, failure) -> {
            if (failure != null) {
                load.ended().completeExceptionally(failure);
            } else {
                load.answers().incrementAndGet();
                call(from, to, load);
            }
        });
    }

    private void renew(Path folder, int round, TestCa issuer, TestCa... trusted) throws IOException {
        long life = 86_400L * (round + 1);
        long expiry = Instant.now().getEpochSecond() + life;
        for (int i = 0; i < 3; i++) {
            TestCa.mount(
                    folder.resolve("n" + i), TestCa.trusting(issuer.issue("n" + i, TestCa.EC, -60, life), trusted));
        }
        Await.until(
                "all have renewed",
                Network.BOUND,
                () -> serving.values().stream().allMatch(node -> stat(node, "tls_expiry_timestamp_seconds") >= expiry));
        awaitAnswers(200);
    }

    /** Waits until each pair of members has had that many more answers, and throws if a request has failed. */
    private void awaitAnswers(int count) {
        Map<Load, Long> goals = new HashMap<>();
        loads.values().forEach(load -> goals.put(load, load.answers().get() + count));
        goals.forEach((load, goal) -> {
            Await.until(
                    "requests are answered",
                    Network.BOUND,
                    () -> load.answers().get() >= goal || load.ended().isDone());
            load.ended().getNow(null);
        });
    }

    private long sum(String name) {
        return serving.values().stream().mapToLong(node -> stat(node, name)).sum();
    }

    private static long stat(Cluster node, String name) {
        return Long.parseLong(node.stats().get("hearsay." + name));
    }
}
