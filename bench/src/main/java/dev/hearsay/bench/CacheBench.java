package dev.hearsay.bench;

import static java.util.Objects.requireNonNull;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hearsay.cache.ClusterCache;
import dev.hearsay.cache.ClusterCaches;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.IntStream;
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
            Cache<String, String> bare =
                    Caffeine.newBuilder().maximumSize(10_000).build();
            ClusterCache<String, String> ours = caches.get(0);
            new Report("cache")
                    .line("members", size, "")
                    .line("evicted_at_all_median", millis[SAMPLES / 2], "ms")
                    .line("evicted_at_all_worst", millis[SAMPLES - 1], "ms")
                    .line("hit", hitNanos(key -> ours.get(key, same -> same)), "ns")
                    .line("hit_caffeine", hitNanos(key -> bare.get(key, same -> same)), "ns")
                    .print();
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

    /** Returns the best round on one thread. */
    private static double hitNanos(Function<String, @Nullable String> read) {
        String[] keys = IntStream.range(0, KEYS).mapToObj(i -> "key-" + i).toArray(String[]::new);
        long best = Long.MAX_VALUE;
        for (int round = 0; round < ROUNDS; round++) {
            long start = System.nanoTime();
            for (int i = 0; i < HITS; i++) {
                requireNonNull(read.apply(keys[i % KEYS]));
            }
            best = Math.min(best, System.nanoTime() - start);
        }
        return (double) best / HITS;
    }
}
