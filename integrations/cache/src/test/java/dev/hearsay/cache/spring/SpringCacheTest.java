package dev.hearsay.cache.spring;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.message.RequestType;
import io.netty.channel.DefaultEventLoop;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.Caching;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.NestedExceptionUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Two Boot applications over loopback sockets. */
@Tag("slow")
class SpringCacheTest {
    private static final Map<String, Integer> DATABASE = new ConcurrentHashMap<>();
    private static final AtomicInteger LOADS = new AtomicInteger();
    private static List<ConfigurableApplicationContext> contexts;
    private static Prices one;
    private static Prices two;

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableCaching
    static class Shop {
        @Bean
        Cluster cluster() {
            return Hearsay.builder()
                    .name("shop-" + UUID.randomUUID())
                    .bind("127.0.0.1", 0)
                    .start();
        }

        @Bean
        Prices prices() {
            return new Prices();
        }
    }

    static class Prices {
        @Cacheable(cacheNames = "prices", unless = "#result == null")
        public Integer find(String item) {
            LOADS.incrementAndGet();
            return DATABASE.get(item);
        }

        @Cacheable(cacheNames = "prices", key = "#item")
        public CompletableFuture<Integer> findLater(String item, CompletableFuture<Integer> source) {
            return source;
        }

        @CachePut(cacheNames = "prices", key = "#item")
        public int save(String item, int price) {
            DATABASE.put(item, price);
            return price;
        }

        @CachePut(cacheNames = "prices", key = "#item")
        public int save(String item, int price, Runnable beforeReturn) {
            DATABASE.put(item, price);
            beforeReturn.run();
            return price;
        }

        @Caching(
                evict = @CacheEvict(cacheNames = "prices", key = "#item", beforeInvocation = true),
                put = @CachePut(cacheNames = "prices", key = "#item"))
        public int evictAndSave(String item, int price, Runnable beforeReturn) {
            return save(item, price, beforeReturn);
        }

        @Caching(
                evict = @CacheEvict(cacheNames = "prices", allEntries = true, beforeInvocation = true),
                put = @CachePut(cacheNames = "prices", key = "#item"))
        public int clearAndSave(String item, int price, Runnable beforeReturn) {
            return save(item, price, beforeReturn);
        }

        @CacheEvict("prices")
        public void changed(String item) {}

        @CacheEvict(cacheNames = "prices", key = "#item")
        public Mono<Integer> evictAfter(String item, Mono<Integer> change) {
            return change;
        }

        @CacheEvict(cacheNames = "prices", key = "#item")
        public Flux<Integer> evictAfter(String item, Flux<Integer> change) {
            return change;
        }

        @CachePut(cacheNames = "prices", key = "#item")
        public Mono<Integer> putAfter(String item, Mono<Integer> change) {
            return change;
        }

        @CacheEvict(cacheNames = "prices", key = "#item")
        public CompletableFuture<Integer> evictAfter(String item, Supplier<CompletableFuture<Integer>> change) {
            return change.get();
        }

        @Cacheable(cacheNames = "rents", sync = true)
        public Integer rent(String item, TimeUnit per) {
            return DATABASE.get(item);
        }

        @CacheEvict("rents")
        public void rentChanged(String item, TimeUnit per) {}

        @CacheEvict(cacheNames = "rents", allEntries = true)
        public void rentsChanged() {}
    }

    private static ConfigurableApplicationContext start(String... properties) {
        return new SpringApplicationBuilder(Shop.class)
                .properties("spring.main.banner-mode=off", "logging.level.root=off", "hearsay.cache.max-staleness=1m")
                .properties(properties)
                .run();
    }

    @BeforeAll
    static void join() {
        contexts = List.of(start("hearsay.cache.confirm=false"), start("hearsay.cache.confirm-timeout=30"));
        int port = contexts.get(0).getBean(Cluster.class).self().address().getPort();
        contexts.get(1).getBean(Cluster.class).join("127.0.0.1:" + port).join().orThrow();
        one = contexts.get(0).getBean(Prices.class);
        two = contexts.get(1).getBean(Prices.class);
    }

    @AfterAll
    static void stop() {
        contexts.forEach(ConfigurableApplicationContext::close);
    }

    /** Waits until each has applied all that the other has sent so far. */
    private static void exchange() {
        for (int i = 0; i < 2; i++) {
            Cache reader = contexts.get(i).getBean(CacheManager.class).getCache("marks");
            assertNull(reader.putIfAbsent("mark", 1));
            contexts.get(1 - i).getBean(CacheManager.class).getCache("marks").evict("mark");
            Awaitility.await().pollInterval(ofMillis(2)).atMost(ofSeconds(30)).until(() -> reader.get("mark") == null);
        }
    }

    @Test
    void confirmedWriteIsReadAtOnceOnTheOtherInstance() {
        exchange();
        for (int price = 0; price < 200; price++) {
            two.save("rice", price);
            assertEquals(price, one.find("rice"));
        }
        exchange();
    }

    @ParameterizedTest
    @ValueSource(strings = {"mono", "empty", "put", "flux", "future", "elastic", "error", "flux error", "future error"})
    void reactiveWriteIsReadAtOnceOnTheOtherInstance(String kind) {
        exchange();
        HearsayCacheManager manager = contexts.get(1).getBean(HearsayCacheManager.class);
        long unconfirmed = manager.unconfirmedWrites();
        for (int round = 0; round < 30; round++) {
            int price = round;
            Mono<Integer> change = Mono.fromCallable(() -> {
                        DATABASE.put(kind, price);
                        if (kind.endsWith("error")) {
                            throw new ArithmeticException();
                        }
                        return kind.equals("empty") ? null : price;
                    })
                    .subscribeOn(kind.equals("elastic") ? Schedulers.boundedElastic() : Schedulers.parallel());
            Mono<Integer> written = switch (kind) {
                case "put" -> two.putAfter(kind, change);
                case "flux", "flux error" -> two.evictAfter(kind, change.flux()).single();
                case "future", "future error" -> Mono.fromFuture(two.evictAfter(kind, change::toFuture));
                case "elastic" -> change.doOnNext(same -> two.changed(kind));
                default -> two.evictAfter(kind, change);
            };

            Integer result =
                    written.onErrorReturn(ArithmeticException.class, -1).block();

            assertEquals(price, one.find(kind));
            assertEquals(kind.equals("empty") ? null : (Integer) (kind.endsWith("error") ? -1 : price), result);
        }
        assertEquals(unconfirmed, manager.unconfirmedWrites());
    }

    @Test
    void cancelledReactiveWriteEvicts() {
        DATABASE.put("malt", 1);
        assertEquals(1, two.find("malt"));
        two.evictAfter("malt", Mono.<Integer>never().doOnSubscribe(begun -> DATABASE.put("malt", 2)))
                .subscribe()
                .dispose();
        assertEquals(2, two.find("malt"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Reactor", "Netty"})
    void eventLoopDoesNotWaitForAMethodWithoutALateResult(String library) {
        exchange();
        HearsayCacheManager manager = contexts.get(1).getBean(HearsayCacheManager.class);
        long unconfirmed = manager.unconfirmedWrites();
        DefaultEventLoop netty = new DefaultEventLoop();
        Mono.fromRunnable(() -> IntStream.range(0, 100).forEach(round -> two.changed("hops")))
                .subscribeOn(library.equals("Netty") ? Schedulers.fromExecutor(netty) : Schedulers.parallel())
                .block();
        var _ = netty.shutdownGracefully();
        assertTrue(manager.unconfirmedWrites() > unconfirmed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"event", "topic", "request", "entity", "job"})
    void writeInACallbackOfHearsayIsReadAtOnceOnTheOtherInstance(String kind) throws Exception {
        exchange();
        HearsayCacheManager manager = contexts.get(1).getBean(HearsayCacheManager.class);
        long unconfirmed = manager.unconfirmedWrites();
        CompletableFuture<Long> stale = new CompletableFuture<>();
        Runnable writes = () -> stale.complete(IntStream.range(0, 100)
                .filter(price -> two.save(kind, price) != one.find(kind))
                .count());

        try (var _ = callBack(contexts.get(1).getBean(Cluster.class), kind, writes)) {
            assertEquals(0, stale.get(60, TimeUnit.SECONDS));
        }
        assertEquals(unconfirmed, manager.unconfirmedWrites());
    }

    /** Has the member run the work once, in a callback of that kind. */
    private static AutoCloseable callBack(Cluster member, String kind, Runnable work) {
        Supplier<String> reply = () -> {
            work.run();
            return "";
        };
        RequestType<String, String> type = RequestType.of(kind, Codec.TEXT, Codec.TEXT);
        return switch (kind) {
            case "event" -> after(member.onUserEvent(_ -> work.run()), _ -> member.event(kind, new byte[0]));
            case "topic" ->
                after(
                        member.topic(kind).subscribe(_ -> work.run()),
                        _ -> member.topic(kind).publish(new byte[0]));
            case "request" ->
                after(
                        member.onRequest(type, _ -> reply.get()),
                        _ -> member.request(member.self().name(), type, ""));
            case "entity" ->
                after(
                        member.entities(kind, key -> key)
                                .onRequest(type, (_, _) -> reply.get())
                                .build(),
                        entities -> entities.request("key", type, ""));
            default -> member.leases().withClaims().every(kind, ofHours(1), _ -> work.run());
        };
    }

    private static <C> C after(C callback, Function<C, CompletableFuture<?>> call) {
        var _ = call.apply(callback);
        return callback;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_later_of_two_racing_puts_wins_without_a_transaction(boolean elsewhere) {
        exchange();
        one.save("salt", 1, () -> {
            CompletableFuture.runAsync(() -> (elsewhere ? two : one).save("salt", 2))
                    .join();
            exchange();
        });
        assertEquals(List.of(2, 2), List.of(one.find("salt"), two.find("salt")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"evict before", "clear before", "nested put", "nested evict"})
    void only_the_write_of_another_call_keeps_a_put_from_storing(String own) {
        for (boolean raced : List.of(false, true)) {
            Runnable body = () -> {
                if (raced) {
                    CompletableFuture.runAsync(() -> one.changed(own)).join();
                }
                if (own.equals("nested put")) {
                    one.save(own, 1);
                } else if (own.equals("nested evict")) {
                    one.changed(own);
                }
            };
            exchange();
            switch (own) {
                case "evict before" -> one.evictAndSave(own, 1, body);
                case "clear before" -> one.clearAndSave(own, 1, body);
                default -> one.save(own, 1, body);
            }
            int loads = LOADS.get();
            assertEquals(1, one.find(own));
            assertEquals(raced ? 1 : 0, LOADS.get() - loads);
        }
    }

    @Test
    void fills_do_not_evict_each_other() {
        DATABASE.put("tea", 3);
        LOADS.set(0);
        for (int i = 0; i < 2; i++) {
            assertEquals(List.of(3, 3), List.of(one.find("tea"), two.find("tea")));
            exchange();
        }
        assertEquals(2, LOADS.get());
    }

    @Test
    void a_put_reaches_the_other_also_after_a_miss_that_was_never_filled() {
        assertNull(one.find("jam"));
        DATABASE.put("jam", 1);
        assertEquals(1, two.find("jam"));
        one.save("jam", 2);
        exchange();
        assertEquals(2, two.find("jam"));
    }

    @Test
    void evictions_reach_compound_keys_and_cached_nulls() {
        assertNull(two.rent("van", TimeUnit.DAYS));
        DATABASE.put("van", 1);
        assertNull(two.rent("van", TimeUnit.DAYS));
        one.rentChanged("van", TimeUnit.DAYS);
        exchange();
        assertEquals(1, two.rent("van", TimeUnit.DAYS));
        DATABASE.put("van", 2);
        one.rentsChanged();
        exchange();
        assertEquals(2, two.rent("van", TimeUnit.DAYS));
    }

    @Test
    void a_fill_on_another_thread_loses_against_an_invalidation() {
        CompletableFuture<Integer> slow = new CompletableFuture<>();
        CompletableFuture<Integer> loading = two.findLater("oil", slow);
        one.save("oil", 2);
        exchange();
        CompletableFuture.runAsync(() -> slow.complete(1)).join();
        assertEquals(1, loading.join());
        assertEquals(
                2, two.findLater("oil", CompletableFuture.completedFuture(2)).join());
        assertEquals(2, two.findLater("oil", slow).join());
    }

    @ParameterizedTest
    @CsvSource({
        "hearsay.cache.specs.prices,weakKeys",
        "hearsay.cache.max-staleness,5ms",
        "hearsay.cache.give-up-after,5ms",
        "hearsay.cache.group,${UNSET_GROUP}",
        "hearsay.cache.confirm-timeout,0",
        "hearsay.cache.grup,a"
    })
    void a_wrong_property_ends_the_start_with_its_name(String name, String value) {
        Throwable cause = NestedExceptionUtils.getMostSpecificCause(
                assertThrows(RuntimeException.class, () -> start(name + "=" + value)));
        assertTrue(cause.getMessage().contains(name), cause::toString);
    }

    @Test
    void caches_are_local_where_neither_hearsay_nor_boot_provides_them() {
        try (ConfigurableApplicationContext context = start(
                "hearsay.cache.enabled=false",
                "hearsay.cache.specs.brief=expireAfterWrite=0s",
                "spring.autoconfigure.exclude=org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration")) {
            Prices prices = context.getBean(Prices.class);
            prices.save("salt", 1);
            DATABASE.put("salt", 2);
            assertEquals(1, prices.find("salt"));
            Cache brief = context.getBean(CacheManager.class).getCache("brief");
            brief.put(1, 1);
            assertNull(brief.get(1));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"spring.cache.type=none", "hearsay.cache.enabled=off"})
    void boot_provides_the_manager_on_request(String property) {
        try (ConfigurableApplicationContext context = start(property)) {
            assertFalse(context.getBean(CacheManager.class) instanceof HearsayCacheManager);
        }
    }
}
