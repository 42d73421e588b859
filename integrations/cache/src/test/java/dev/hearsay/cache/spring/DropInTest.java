package dev.hearsay.cache.spring;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.State;
import dev.hearsay.cache.LogLines;
import dev.hearsay.sim.cluster.SimulatedClusters;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.cache.autoconfigure.JCacheManagerCustomizer;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.MapPropertySource;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Sort;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.MimeType;
import reactor.core.publisher.Mono;

/** What an application that comes from Boot's Caffeine or Redis caches relies on, with simulated nodes. */
@Tag("slow")
class DropInTest {
    private final SimulatedClusters sim =
            SimulatedClusters.of(2).seed(1).together().start();
    private final List<AnnotationConfigApplicationContext> contexts = new ArrayList<>();
    private final TransactionTemplate transaction = new TransactionTemplate(new JdbcTransactionManager(new Database()));

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableCaching
    @Import(Orders.class)
    static class App {}

    /** Each result tells how many were loaded so far. */
    static class Orders {
        private int loads;

        @Cacheable("orders")
        public int find(String customer, Pageable page) {
            return ++loads;
        }

        @CacheEvict("orders")
        public void changed(String customer, Pageable page) {}

        @CacheEvict("orders")
        public Mono<Integer> changedLater(String customer, Pageable page) {
            return Mono.just(1);
        }
    }

    private CacheManager start(Map<String, Object> properties, Class<?>... beans) {
        int node = contexts.size();
        AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        contexts.add(context);
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", properties));
        // Virtual time stands still while a thread waits.
        context.getEnvironment()
                .getPropertySources()
                .addLast(new MapPropertySource("defaults", Map.of("hearsay.cache.confirm-timeout", "1ms")));
        context.registerBean(Cluster.class, () -> sim.cluster(node));
        context.registerBean(
                HearsayCacheCustomizer.class,
                () -> builder ->
                        builder.scheduler(sim.scheduler(node), () -> sim.now().toNanos()));
        Stream.of(beans).forEach(context::register);
        context.register(App.class);
        context.refresh();
        sim.run(ofSeconds(3));
        return context.getBean(CacheManager.class);
    }

    @AfterEach
    void stop() {
        contexts.forEach(AnnotationConfigApplicationContext::close);
    }

    /** The rolling update in docs/migrate/from-redis.md depends on this. */
    @Test
    void instanceWithZeroExpiryCachesNothingButEvictsElsewhere() {
        Cache here = start(Map.of("hearsay.cache.spec", "expireAfterWrite=0s")).getCache("prices");
        Cache there = start(Map.of()).getCache("prices");
        here.get("tea", () -> 500);
        there.get("tea", () -> 500);
        assertNull(here.get("tea"));
        assertEquals(500, there.get("tea", Integer.class));

        here.evict("tea");
        sim.run(ofMillis(50));

        assertNull(there.get("tea"));
    }

    @Test
    void any_key_with_equals_works() {
        Cache here = start(Map.of()).getCache("pages");
        Cache there = start(Map.of()).getCache("pages");
        there.get(new SimpleKey(1, new MimeType("text", "html")), () -> "old");
        assertEquals("old", there.get(new SimpleKey(1, new MimeType("TEXT", "HTML")), String.class));

        here.evict(new SimpleKey(1, new MimeType("text", "html")));
        sim.run(ofMillis(50));

        assertNull(there.get(new SimpleKey(1, new MimeType("text", "html"))));
    }

    static Stream<Supplier<Pageable>> pages() {
        return Stream.of(
                () -> PageRequest.of(0, 20),
                () -> PageRequest.of(0, 20, Sort.by(Sort.Order.desc("date").nullsLast())),
                Pageable::unpaged);
    }

    @ParameterizedTest
    @MethodSource("pages")
    void a_pageable_is_a_key(Supplier<Pageable> page) {
        start(Map.of());
        start(Map.of());
        Orders here = contexts.get(0).getBean(Orders.class);
        Orders there = contexts.get(1).getBean(Orders.class);
        Pageable next = PageRequest.of(1, 20);
        for (Orders orders : List.of(here, there, here, there)) {
            assertEquals(List.of(1, 2), List.of(orders.find("ann", page.get()), orders.find("ann", next)));
        }

        here.changed("ann", page.get());
        sim.run(ofMillis(50));

        assertEquals(List.of(3, 2), List.of(here.find("ann", page.get()), here.find("ann", next)));
        assertEquals(3, there.find("ann", page.get()));
    }

    @Test
    void named_caches_exist_from_the_start_and_all_have_meters() {
        CacheManager manager =
                start(Map.of("spring.cache.cache-names", "prices, stock", "spring.cache.caffeine.spec", "recordStats"));
        assertEquals(List.of("prices", "stock"), manager.getCacheNames());
        MeterRegistry registry = new SimpleMeterRegistry();
        contexts.get(0).getBean(MeterBinder.class).bindTo(registry);

        for (String name : List.of("prices", "unnamed")) {
            for (int i = 0; i < 3; i++) {
                manager.getCache(name).get("tea", () -> 1);
            }
            String[] tags = {"cache", name, "name", name, "cache.manager", "cacheManager"};
            assertEquals(
                    2,
                    registry.get("cache.gets")
                            .tags(tags)
                            .tag("result", "hit")
                            .functionCounter()
                            .count());
            assertEquals(
                    1,
                    registry.get("cache.gets")
                            .tags(tags)
                            .tag("result", "miss")
                            .functionCounter()
                            .count());
            assertEquals(
                    1, registry.get("cache.puts").tags(tags).functionCounter().count());
            assertEquals(
                    0,
                    registry.get("cache.evictions").tags(tags).functionCounter().count());
            assertEquals(1, registry.get("cache.size").tags(tags).gauge().value());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "10s, hearsay.cache.group, shop, false",
        "9500, hearsay.cache.spec, maximumSize=5, false",
        "10s, hearsay.cache.specs.prices, '', false",
        "10s, hearsay.cache.spec, expireAfterWrite=1m, true",
        "10s, hearsay.cache.specs.prices, expireAfterAccess=1m, true",
        "0, hearsay.cache.group, shop, true",
        "-1, hearsay.cache.group, shop, true"
    })
    void redisTimeToLiveAppliesUnlessTheSpecHasAnExpiry(String time, String property, String value, boolean kept) {
        Cache prices = start(Map.of("spring.cache.redis.time-to-live", time, property, value))
                .getCache("prices");
        prices.put("tea", 3);
        sim.run(ofMillis(9400));
        assertEquals(3, prices.get("tea", Integer.class));
        sim.run(ofSeconds(1));
        assertEquals(kept, prices.get("tea") != null);
    }

    @ParameterizedTest
    @CsvSource({
        "hearsay.cache.group, shop, false",
        "hearsay.cache.specs.other, maximumSize=5, false",
        "hearsay.cache.spec, maximumSize=5, true",
        "spring.cache.caffeine.spec, maximumSize=5, true",
        "spring.cache.redis.time-to-live, 1h, true",
        "spring.cache.redis.time-to-live, 0, true"
    })
    void entriesExpireAfterTenMinutesUnlessASpecOrATimeToLiveIsSet(String property, String value, boolean kept) {
        Cache prices = start(Map.of(property, value)).getCache("prices");
        prices.put("tea", 3);
        sim.run(ofSeconds(599));
        assertEquals(3, prices.get("tea", Integer.class));
        sim.run(ofSeconds(2));
        assertEquals(kept, prices.get("tea") != null);
    }

    @ParameterizedTest
    @CsvSource({
        "spring.cache.redis.cache-null-values, false, cache-null-values has no effect",
        "spring.cache.redis.keyPrefix, shop, key-prefix has no effect",
        "spring.jpa.properties.hibernate.cache.use_second_level_cache, TRUE, second-level cache is on",
        "spring.jpa.properties.hibernate.cache.region.factory_class, jcache, second-level cache is on",
        "spring.jpa.properties.hibernate.cache.region.factory_class, org.redisson.hibernate.RedissonRegionFactory,",
        "spring.jpa.properties.hibernate.cache.use_second_level_cache, false,"
    })
    void leftoverPropertyIsNamed(String property, String value, String warning) {
        try (LogLines log = new LogLines()) {
            start(Map.of(property, value));
            assertTrue(warning == null ? log.toString().isEmpty() : log.contains(warning), log::toString);
        }
    }

    static class Expiries implements JCacheManagerCustomizer {
        @Override
        public void customize(javax.cache.CacheManager manager) {}
    }

    @Test
    void leftoverBeansAreNamed() {
        try (LogLines log = new LogLines()) {
            start(Map.of(), ConcurrentMapCacheManager.class);
            start(Map.of(), Expiries.class);
            assertTrue(log.contains("The CacheManager bean 'concurrentMapCacheManager'"), log::toString);
            assertTrue(log.contains("Expiries' has no effect"), log::toString);
        }
    }

    record SecondLevel(javax.cache.CacheManager manager) {}

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void missingJCacheManagerIsExplainedIfHearsayReplacesIt(boolean enabled) {
        var failure = assertThrows(
                RuntimeException.class, () -> start(Map.of("hearsay.cache.enabled", enabled), SecondLevel.class));
        var analysis = new MissingJCacheAnalyzer(contexts.get(0).getBeanFactory()).analyze(failure);
        assertEquals(enabled, analysis != null);
    }

    @Test
    void valuesAreSharedByLocalCallersAndNeverSent() {
        CacheManager here = start(Map.of());
        CacheManager there = start(Map.of());
        Object code = new Object();
        there.getCache("codes").put("ann", "earlier");
        sim.run(ofMillis(50));
        here.getCache("codes").put("ann", code);
        sim.run(ofMillis(50));
        assertSame(code, here.getCache("codes").get("ann", Object.class));
        assertNull(there.getCache("codes").get("ann"));
    }

    /** Virtual time stands still during a wait, so each wait times out and is counted. */
    @Test
    void confirmationIsAwaitedOncePerCommit() {
        CacheManager manager = start(Map.of());
        start(Map.of());
        MeterRegistry registry = new SimpleMeterRegistry();
        contexts.get(0).getBean(MeterBinder.class).bindTo(registry);
        var waits = registry.get("hearsay.cache.unconfirmed").functionCounter();
        Runnable writes = () -> {
            manager.getCache("prices").evict("tea");
            manager.getCache("prices").put("jam", 1);
            manager.getCache("stock").clear();
        };

        transaction.executeWithoutResult(status -> {
            writes.run();
            status.setRollbackOnly();
        });
        transaction.executeWithoutResult(status -> {
            writes.run();
            assertEquals(0, waits.count());
        });
        assertEquals(1, waits.count());
        writes.run();
        assertEquals(4, waits.count());

        manager.getCache("prices").put("tea", 3);
        sim.crash(1).run(ofSeconds(10));
        assertEquals(
                1,
                registry.get("hearsay.cache.clears")
                        .tag("cause", "failure")
                        .functionCounter()
                        .count());
    }

    @Test
    void reactiveResultWaitsForTheConfirmationAndItsThreadDoesNot() {
        HearsayCacheManager manager = (HearsayCacheManager) start(Map.of("hearsay.cache.confirm-timeout", "1m"));
        start(Map.of());
        Orders writer = contexts.get(0).getBean(Orders.class);

        var result = writer.changedLater("ann", Pageable.unpaged()).toFuture();

        assertFalse(result.isDone());
        assertEquals(1, sim.await(result, ofSeconds(1)));
        assertEquals(0, manager.unconfirmedWrites());
    }

    @Test
    void a_leftover_cache_type_gets_a_warning() {
        try (LogLines log = new LogLines()) {
            start(Map.of("spring.cache.type", "simple", "hearsay.cache.enabled", "false"));
            assertFalse(log.contains("spring.cache.type"), log::toString);
            start(Map.of("spring.cache.type", "simple"));
            assertTrue(log.contains("spring.cache.type=simple turns Hearsay's caches off"), log::toString);
        }
    }

    @ParameterizedTest
    @CsvSource({"5,5000", "500ms,500", "500,500000"})
    void bareNumberMeansSeconds(String value, long millis) {
        start(Map.of("hearsay.cache.max-staleness", value));
        // An instance restores its heartbeat once in each interval.
        State state = sim.cluster(0).state();
        String key = "hearsay.cache/default";
        int heartbeats = 0;
        for (int step = 0; step < 50; step++) {
            var _ = state.fact(key, new byte[1]);
            sim.run(ofMillis(millis / 50));
            heartbeats += state.snapshot().facts("n0").get(key).length > 1 ? 1 : 0;
        }
        assertEquals(5, heartbeats, 1);
    }
}
