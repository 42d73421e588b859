package dev.hearsay.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * One thread floods its member with one kind of call, and never waits for a future. The member holds a lease, and two members in
 * other JVMs call it ten times a second. The flood goes on through its shutdown. Exits with 1 if the member is suspected, loses its
 * lease or data, or takes more than a second to answer.
 */
public final class Flood {
    private static final RequestType<byte[], byte[]> WORK = RequestType.of("work");
    private static final String FLOODED = "n0";

    private enum Kind {
        EVENT,
        TAG,
        WRITE,
        LARGE_WRITE,
        CONFIRMED_WRITE,
        PUBLISH,
        REQUEST,
        KEY_REQUEST,
        ENTITY_REQUEST,
        CLAIM
    }

    private final Cluster cluster;
    private final Entities<String> entities;
    private final Partitions partitions;
    private final LongAdder succeeded = new LongAdder();
    private long calls;

    private Flood(int index) {
        cluster = Hearsay.builder()
                .name("n" + index)
                .bind("127.0.0.1", 7946 + index)
                .seeds("127.0.0.1:7947")
                .voters("n0", "n1", "n2")
                .start();
        cluster.onRequest("hello", request -> new byte[0]);
        cluster.onRequest(WORK, request -> work());
        cluster.topic("flood").subscribe(message -> {});
        entities = cluster.entities("account", key -> key)
                .onRequest(WORK, (account, payload) -> work())
                .build();
        partitions = cluster.partitions()
                .onConflictKeepOlder()
                .amongHolders()
                .onAcquire(Codec.TEXT, (partition, state) -> {})
                .onRelease(Codec.TEXT, partition -> "state")
                .onRequest(WORK, request -> work())
                .build();
        cluster.ready().join();
    }

    /** Takes the seconds of each flood, and the kinds. */
    public static void main(String[] args) throws Exception {
        if (args.length > 0 && args[0].equals("watch")) {
            new Flood(Integer.parseInt(args[1])).watch();
            Runtime.getRuntime().halt(0);
        }
        int seconds = args.length > 0 ? Integer.parseInt(args[0]) : 60;
        List<Kind> kinds = Stream.of(args)
                .skip(1)
                .map(name -> Kind.valueOf(name.toUpperCase(Locale.ROOT)))
                .toList();
        boolean good = true;
        for (Kind kind : kinds.isEmpty() ? List.of(Kind.values()) : kinds) {
            List<Process> watchers = List.of(startWatcher(1), startWatcher(2));
            try {
                good &= new Flood(0).measure(kind, seconds, watchers);
            } finally {
                watchers.forEach(each -> each.destroyForcibly().onExit().join());
            }
        }
        System.exit(good ? 0 : 1);
    }

    private static byte[] work() {
        LockSupport.parkNanos(MILLISECONDS.toNanos(2));
        return new byte[8];
    }

    private static Process startWatcher(int index) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Flood.class.getName()));
        command.addAll(List.of("watch", Integer.toString(index)));
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /** What a watcher has seen since it was last asked. */
    private record Seen(long suspicions, long slowestMillis, long failedCalls) {
        static Seen by(List<Process> watchers) throws IOException {
            Seen all = new Seen(0, 0, 0);
            for (Process watcher : watchers) {
                watcher.getOutputStream().write('\n');
                watcher.getOutputStream().flush();
                String[] words = watcher.inputReader(UTF_8)
                        .lines()
                        .filter(line -> line.startsWith("seen "))
                        .findFirst()
                        .orElseThrow()
                        .split(" ", -1);
                all = new Seen(
                        all.suspicions + Long.parseLong(words[1]),
                        Math.max(all.slowestMillis, Long.parseLong(words[2])),
                        all.failedCalls + Long.parseLong(words[3]));
            }
            return all;
        }
    }

    /** Calls the flooded member, and answers each line of the input. */
    private void watch() throws IOException {
        AtomicLong suspicions = new AtomicLong();
        AtomicLong slowest = new AtomicLong();
        AtomicLong failed = new AtomicLong();
        cluster.listen(event -> suspicions.addAndGet(event.kind() == MemberEvent.Kind.SUSPECTED ? 1 : 0));
        Runnable call = () -> {
            long began = System.nanoTime();
            var _ = cluster.request(FLOODED, "hello", new byte[0]).whenComplete((reply, failure) -> {
                slowest.accumulateAndGet((System.nanoTime() - began) / 1_000_000, Math::max);
                failed.addAndGet(failure == null ? 0 : 1);
            });
        };
        var _ = Executors.newSingleThreadScheduledExecutor().scheduleAtFixedRate(call, 0, 100, MILLISECONDS);
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        while (input.readLine() != null) {
            System.out.printf("seen %d %d %d%n", suspicions.getAndSet(0), slowest.getAndSet(0), failed.getAndSet(0));
        }
    }

    private boolean measure(Kind kind, int seconds, List<Process> watchers) throws Exception {
        Lease lease = cluster.leases().hold("job").get(60, SECONDS);
        Seen.by(watchers);
        // Partitions move to their owners, and the watchers' first calls load classes.
        SECONDS.sleep(5);
        Seen.by(watchers);
        long end = System.nanoTime() + SECONDS.toNanos(seconds);
        flood(kind, () -> System.nanoTime() - end >= 0);
        long rate = succeeded.sum() / seconds;
        Seen seen = Seen.by(watchers);
        boolean kept = lease.release();
        long began = System.nanoTime();
        var shutdown = cluster.shutdown();
        flood(kind, shutdown::isDone);
        boolean lost = shutdown.join().lostData();
        System.out.printf(
                "%-16s %7d a second; %d suspicions, lease %s; calls to it: slowest %d ms, %d failed; shutdown %.1f s, %s%n",
                kind.name().toLowerCase(Locale.ROOT),
                rate,
                seen.suspicions,
                kept ? "kept" : "LOST",
                seen.slowestMillis,
                seen.failedCalls,
                Machine.seconds(began),
                lost ? "DATA LOST" : "no loss");
        cluster.closed().join();
        return seen.suspicions == 0 && seen.failedCalls == 0 && seen.slowestMillis <= 1000 && kept && !lost;
    }

    private void flood(Kind kind, BooleanSupplier over) {
        while (!over.getAsBoolean()) {
            var _ = call(kind, "k" + calls++ % 10_000).thenRun(succeeded::increment);
        }
    }

    private CompletableFuture<?> call(Kind kind, String key) {
        return switch (kind) {
            case EVENT -> cluster.event("flood", new byte[200]);
            case TAG -> cluster.tag("flood", key);
            case WRITE -> cluster.state().map("flood", Codec.BYTES).put(key, new byte[100]);
            case LARGE_WRITE -> cluster.state().map("flood", Codec.BYTES).put("k" + calls % 150, new byte[60_000]);
            case CONFIRMED_WRITE ->
                cluster.state().confirmedByAll().map("flood", Codec.BYTES).put(key, new byte[100]);
            case PUBLISH -> cluster.topic("flood").publish(new byte[1000]);
            case REQUEST -> cluster.request("n1", WORK, new byte[1000]);
            case KEY_REQUEST -> partitions.request(key, WORK, new byte[100]);
            case ENTITY_REQUEST -> entities.request(key, WORK, new byte[100]);
            case CLAIM -> cluster.leases().tryClaim("c" + calls).thenAccept(won -> won.ifPresent(it -> it.close()));
        };
    }
}
