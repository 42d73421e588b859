package dev.hearsay.bench;

import static java.util.Objects.requireNonNull;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hearsay.cache.ClusterCache;
import dev.hearsay.cache.ClusterCaches;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Caches of members in one JVM over loopback: how fast an invalidation spreads, and what a hit costs. */
public final class CacheBench {
    private static final int SAMPLES = 51;
    private static final int KEYS = 1024;
    private static final int HITS = 3_000_000;
    private static final int ROUNDS = 7;

    private CacheBench() {}

    /** Arguments: members (10). */
    public static void main(String[] args) throws InterruptedException {
        int size = args.length > 0 ? Integer.parseInt(args[0]) : 10;
        try (Loopback pool = new Loopback(size)) {
            if (Double.isNaN(pool.converge(60))) {
                throw new IllegalStateException("the members did not find each other");
            }
            List<ClusterCaches> instances = pool.nodes().stream()
                    .map(node -> ClusterCaches.builder(node).start())
                    .toList();
            List<ClusterCache<String, String>> caches = instances.stream()
                    .map(each -> each.<String, String>cache("bench"))
                    .toList();
            double[] millis = new double[SAMPLES];
            // The first pass warms up.
            for (int i = 0; i < 2 * SAMPLES; i++) {
                Thread.sleep(i < SAMPLES ? 10 : 200);
                millis[i % SAMPLES] = evictionMillis(caches, i);
            }
            Arrays.sort(millis);
            Report report = new Report("cache")
                    .line("members", size, "")
                    .line("evicted_at_all_median", millis[SAMPLES / 2], "ms")
                    .line("evicted_at_all_worst", millis[SAMPLES - 1], "ms");
            addHits(report, caches.get(0));
            report.print();
            instances.forEach(ClusterCaches::close);
        }
    }

    private static double evictionMillis(List<ClusterCache<String, String>> caches, int sample) {
        String key = "sample-" + sample;
        caches.forEach(cache -> cache.get(key, same -> same));
        if (caches.stream().anyMatch(cache -> cache.getIfPresent(key) == null)) {
            throw new IllegalStateException("a member does not cache");
        }
        long start = System.nanoTime();
        caches.get(sample % caches.size()).invalidate(key);
        while (caches.stream().anyMatch(cache -> cache.getIfPresent(key) != null)) {
            if (Machine.seconds(start) > 10) {
                throw new IllegalStateException("a member still has " + key);
            }
            LockSupport.parkNanos(50_000);
        }
        return Machine.seconds(start) * 1e3;
    }

    /** Adds each cache's best round. The caches take turns, so that a slow moment of the machine meets them all. */
    private static void addHits(Report report, ClusterCache<String, String> ours) throws InterruptedException {
        Cache<String, String> bare = Caffeine.newBuilder().maximumSize(10_000).build();
        Cache<String, String> expiring = Caffeine.newBuilder()
                .maximumSize(10_000)
                .expireAfterWrite(Duration.ofHours(1))
                .build();
        List<Function<String, @Nullable String>> reads = List.of(
                key -> ours.get(key, same -> same),
                key -> bare.get(key, same -> same),
                key -> expiring.get(key, same -> same));
        String[] keys = IntStream.range(0, KEYS).mapToObj(i -> "key-" + i).toArray(String[]::new);
        for (int threads = 1; threads <= 2; threads++) {
            double[] best = {Double.MAX_VALUE, Double.MAX_VALUE, Double.MAX_VALUE};
            for (int round = 0; round < ROUNDS * best.length; round++) {
                int which = round % best.length;
                best[which] = Math.min(best[which], hitNanos(reads.get(which), keys, threads));
            }
            String name = threads == 1 ? "hit" : "hit_2_threads";
            report.line(name, best[0], "ns")
                    .line(name + "_caffeine", best[1], "ns")
                    .line(name + "_caffeine_expiring", best[2], "ns")
                    .line(name + "_to_expiring", best[0] / best[2], "");
        }
    }

    /** Returns the time that a hit takes each of the threads. */
    private static double hitNanos(Function<String, @Nullable String> read, String[] keys, int threads)
            throws InterruptedException {
        List<Thread> readers = Stream.generate(() -> new Thread(() -> {
                    for (int i = 0; i < HITS; i++) {
                        requireNonNull(read.apply(keys[i % KEYS]));
                    }
                }))
                .limit(threads)
                .toList();
        long start = System.nanoTime();
        readers.forEach(Thread::start);
        for (Thread reader : readers) {
            reader.join();
        }
        return (double) (System.nanoTime() - start) / HITS;
    }
}
