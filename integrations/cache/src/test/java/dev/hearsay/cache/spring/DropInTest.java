package dev.hearsay.cache.spring;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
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
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.MapPropertySource;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Sort;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.MimeType;

/** What an application that comes from Boot's Caffeine caches relies on, with simulated nodes. */
@Tag("slow")
class DropInTest {
    private final SimulatedClusters sim =
            SimulatedClusters.of(2).seed(1).together().start();
    private final List<AnnotationConfigApplicationContext> contexts = new ArrayList<>();
    private final TransactionTemplate transaction = new TransactionTemplate(new EmptyTransactions());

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
    }

    private static final class EmptyTransactions extends AbstractPlatformTransactionManager {
        @Override
        protected Object doGetTransaction() {
            return new Object();
        }

        @Override
        protected void doBegin(Object transaction, TransactionDefinition definition) {}

        @Override
        protected void doCommit(DefaultTransactionStatus status) {}

        @Override
        protected void doRollback(DefaultTransactionStatus status) {}
    }

    private CacheManager start(Map<String, Object> properties) {
        int node = contexts.size();
        AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        contexts.add(context);
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", properties));
        context.registerBean(Cluster.class, () -> sim.cluster(node));
        context.registerBean(
                HearsayCacheCustomizer.class,
                () -> builder ->
                        builder.scheduler(sim.scheduler(node), () -> sim.now().toNanos()));
        context.register(App.class);
        context.refresh();
        sim.run(ofSeconds(3));
        return context.getBean(CacheManager.class);
    }

    @AfterEach
    void stop() {
        contexts.forEach(AnnotationConfigApplicationContext::close);
    }

    @ParameterizedTest
    @CsvSource({"evict,", "clear,", "put,600"})
    void a_value_that_is_loaded_before_the_commit_does_not_outlive_it(String write, Integer kept) {
        Cache here = start(Map.of()).getCache("prices");
        Cache there = start(Map.of()).getCache("prices");
        here.get("tea", () -> 500);

        transaction.executeWithoutResult(status -> {
            switch (write) {
                case "evict" -> here.evict("tea");
                case "clear" -> here.clear();
                default -> here.put("tea", 600);
            }
            assertEquals(kept, here.get("tea", Integer.class));
            sim.run(ofMillis(50));
            here.get("tea", () -> 500);
            there.get("tea", () -> 500);
        });
        sim.run(ofMillis(50));

        assertEquals(kept, here.get("tea", Integer.class));
        assertNull(there.get("tea"));
    }

    @Test
    void a_rollback_takes_a_put_back() {
        Cache prices = start(Map.of()).getCache("prices");
        transaction.executeWithoutResult(status -> {
            prices.put("tea", 600);
            status.setRollbackOnly();
        });
        assertNull(prices.get("tea"));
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
    @CsvSource({"5,5000", "500,500", "500s,500000"})
    void a_bare_number_means_seconds_unless_earlier_releases_accepted_it(String value, long millis) {
        try (LogLines log = new LogLines()) {
            start(Map.of("hearsay.cache.max-staleness", value));
            // An instance restores its heartbeat once in each interval.
            State state = sim.cluster(0).state();
            String key = "hearsay.cache/default";
            int heartbeats = 0;
            for (int step = 0; step < 50; step++) {
                var unused = state.fact(key, new byte[1]);
                sim.run(ofMillis(millis / 50));
                heartbeats += state.snapshot().facts("n0").get(key).length > 1 ? 1 : 0;
            }
            assertEquals(5, heartbeats, 1);
            assertEquals(value.equals("500"), log.contains("Write 500ms or 500s"), log::toString);
        }
    }
}
