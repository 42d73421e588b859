package dev.hearsay.cache;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterCacheTest {
    private final Instances app = new Instances(2, 1);
    private final ClusterCache<Integer, Integer> rows = app.rows(0);

    @ParameterizedTest
    @CsvSource({"0,true", "0,false", "1,true", "1,false"})
    void a_load_that_races_an_invalidation_is_neither_shared_nor_kept(int writer, boolean all) {
        CompletableFuture<Integer> slow = new CompletableFuture<>();
        CompletableFuture<Integer> first = rows.getAsync(1, key -> slow);
        CompletableFuture<Integer> second = rows.getAsync(1, key -> CompletableFuture.completedFuture(-1));
        Consumer<Integer> fill = rows.beginLoad(1);
        if (all) {
            app.rows(writer).invalidateAll();
        } else {
            app.rows(writer).invalidate(1);
        }
        app.sim.run(ofMillis(50));
        fill.accept(0);
        assertEquals(1, rows.get(1, key -> 1));
        slow.complete(0);
        assertEquals(List.of(0, 0, 1), List.of(first.join(), second.join(), rows.getIfPresent(1)));
    }

    @Test
    void a_key_of_any_type_is_evicted_alone_here_and_with_its_cache_elsewhere() {
        Object first = new Object();
        Object second = new Object();
        ClusterCache<Object, Integer> here = app.caches.get(0).cache("pages");
        ClusterCache<Object, Integer> there = app.caches.get(1).cache("pages");
        here.get(first, key -> 1);
        here.get(second, key -> 2);
        there.get(first, key -> 1);
        app.read(1, 1);
        assertEquals(1, there.getIfPresent(first));
        Consumer<Integer> racing = here.beginLoad(first);

        here.invalidate(first);
        racing.accept(1);
        app.sim.run(ofMillis(50));

        assertNull(here.getIfPresent(first));
        assertEquals(2, here.getIfPresent(second));
        assertNull(there.getIfPresent(first));
        assertEquals(0, app.rows(1).getIfPresent(1));
    }

    @Test
    void putIfAbsent_never_wins_a_key_whose_value_is_being_replaced() {
        rows.put(1, 0);
        AtomicBoolean replacing = new AtomicBoolean(true);
        CompletableFuture<Integer> wins = CompletableFuture.supplyAsync(
                () -> {
                    int count = 0;
                    while (replacing.get()) {
                        count += rows.putIfAbsent(1, -1) == null ? 1 : 0;
                    }
                    return count;
                },
                task -> new Thread(task).start());
        try {
            for (int value = 1; value <= 50_000; value++) {
                rows.put(1, value);
            }
        } finally {
            replacing.set(false);
        }
        assertEquals(0, wins.join());
        assertEquals(50_000, rows.getIfPresent(1));
    }

    @Test
    void a_hit_allocates_nothing() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        // Reading the simulated clock allocates.
        ClusterCache<Integer, Integer> cache = ClusterCaches.builder(app.sim.cluster(0))
                .group("timeless")
                .scheduler(app.sim.scheduler(0), () -> 0)
                .start()
                .cache("rows");
        int hits = 100_000;
        long allocated = 0;
        // The first round loads the value and the classes.
        for (int round = 0; round < 2; round++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < hits; i++) {
                cache.get(1, key -> 1);
            }
            allocated = threads.getCurrentThreadAllocatedBytes() - before;
        }
        assertEquals(0, allocated / hits, "bytes for each hit");
    }

    @Test
    void nulls_and_failures_are_not_cached() {
        assertNull(rows.get(1, key -> null));
        assertThrows(IllegalStateException.class, () -> rows.get(1, key -> rows.get(key, same -> 1)));
        assertEquals(2, rows.get(1, key -> rows.get(2, other -> other)));
    }

    @Test
    void a_cache_follows_its_own_spec() {
        ClusterCaches caches = app.builder(0)
                .group("other")
                .spec("brief", "expireAfterWrite=1s")
                .start();
        caches.cache("brief").put(1, 1);
        caches.cache("lasting").put(1, 1);
        app.sim.run(ofSeconds(2));
        assertNull(caches.cache("brief").getIfPresent(1));
        assertEquals(1, caches.cache("lasting").getIfPresent(1));
    }

    @Test
    void a_group_opens_once_on_a_node() {
        assertThrows(IllegalStateException.class, app.builder(0)::start);
        assertTrue(app.keepsValues(1));
    }
}
