package dev.hearsay.bench.springcache;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.IntConsumer;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** One Spring application on Hearsay's cache and on Redis. The compared cases take turns. */
public final class SpringCacheBench {
    private static final int ROWS = 5000;
    private static final int HITS = 500_000;
    private static final int ROUNDS = 10;
    private static final String NO_DATABASE =
            "spring.autoconfigure.exclude=org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration";

    private static final List<ConfigurableApplicationContext> CONTEXTS = new ArrayList<>();

    private SpringCacheBench() {}

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableCaching
    @Import(Prices.class)
    static class App {
        /** By default, Spring Data Redis 4 does not wait for an eviction. */
        @Bean
        @ConditionalOnProperty(name = "hearsay.enabled", havingValue = "false")
        CacheManager redis(RedisConnectionFactory connections) {
            return RedisCacheManager.builder(RedisCacheWriter.create(connections, writer -> writer.immediateWrites()))
                    .build();
        }
    }

    static class Prices {
        @Cacheable(cacheNames = "prices", key = "#p0")
        public int find(long id, int stored) {
            return stored;
        }

        @CacheEvict(cacheNames = "prices", key = "#p0")
        public void changed(long id) {}
    }

    @Entity(name = "Item")
    static class Item {
        @Id
        long id;

        int price;
    }

    /** Arguments: evictions in each of ten rounds (5000). */
    public static void main(String[] args) throws IOException, InterruptedException {
        int samples = args.length > 0 ? Integer.parseInt(args[0]) : 5000;
        int redisPort = freePort();
        Process server = new ProcessBuilder(
                        "redis-server", "--bind", "127.0.0.1", "--port", "" + redisPort, "--save", "")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            String seed = "127.0.0.1:" + freePort();
            Prices writer = start("hearsay.bind=" + seed);
            ConfigurableApplicationContext first = CONTEXTS.get(0);
            printHit(writer);
            printBatch(first, writer);
            Prices redis = start(
                    NO_DATABASE,
                    "hearsay.enabled=false",
                    "spring.data.redis.host=127.0.0.1",
                    "spring.data.redis.port=" + redisPort);
            List<Prices> readers = new ArrayList<>();
            for (int size : new int[] {3, 10}) {
                while (readers.size() < size - 1) {
                    readers.add(start(NO_DATABASE, "hearsay.bind=127.0.0.1:0", "hearsay.seeds=" + seed));
                }
                Thread.sleep(3000);
                printEviction(writer, readers, redis, samples);
            }
        } finally {
            server.destroy();
            CONTEXTS.parallelStream().forEach(ConfigurableApplicationContext::close);
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private static Prices start(String... properties) {
        ConfigurableApplicationContext context = new SpringApplicationBuilder(App.class)
                .properties("spring.main.banner-mode=off", "logging.level.root=error", "hearsay.drain=0s")
                .properties("spring.main.web-application-type=none")
                .properties(properties)
                .run();
        CONTEXTS.add(context);
        return context.getBean(Prices.class);
    }

    private static void printHit(Prices prices) {
        double best = Double.MAX_VALUE;
        for (int round = 0; round < ROUNDS; round++) {
            long start = System.nanoTime();
            for (int i = 0; i < HITS; i++) {
                prices.find(i & 1023, 0);
            }
            best = Math.min(best, (double) (System.nanoTime() - start) / HITS);
        }
        print("hit of @Cacheable: %.0f ns", best);
    }

    private static void printBatch(ConfigurableApplicationContext context, Prices prices) {
        context.getBean(JdbcTemplate.class)
                .update("INSERT INTO item (id, price) SELECT x, 1 FROM SYSTEM_RANGE(1, ?)", ROWS);
        EntityManagerFactory factory = context.getBean(EntityManagerFactory.class);
        EntityManager shared = SharedEntityManagerCreator.createSharedEntityManager(factory);
        Runnable batch = () -> shared.createQuery("FROM Item", Item.class)
                .getResultList()
                .forEach(item -> prices.find(item.id, item.price));
        Runnable writing = () -> context.getBean(TransactionTemplate.class).executeWithoutResult(status -> batch.run());
        Runnable request = () -> {
            // As open-in-view does.
            try (EntityManager session = factory.createEntityManager()) {
                TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(session));
                batch.run();
                TransactionSynchronizationManager.unbindResource(factory);
            }
        };
        double[] best = {Double.MAX_VALUE, Double.MAX_VALUE};
        for (int round = 0; round < 2 * ROUNDS; round++) {
            context.getBean(CacheManager.class).getCache("prices").clear();
            long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            (round % 2 == 0 ? request : writing).run();
            double millis = (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start) / 1e6;
            best[round % 2] = Math.min(best[round % 2], millis);
        }
        print(
                "5,000 rows and misses: %.0f ms of CPU in a request, %.0f ms in a writing transaction, ratio %.2f",
                best[0], best[1], best[0] / best[1]);
    }

    private static void printEviction(Prices writer, List<Prices> readers, Prices redis, int samples) {
        double[] best = {Double.MAX_VALUE, Double.MAX_VALUE};
        for (int round = 0; round < ROUNDS; round++) {
            best[0] = Math.min(best[0], medianMicros(writer, readers, samples));
            best[1] = Math.min(best[1], medianMicros(redis, List.of(), samples));
        }
        print(
                "eviction among %d instances: %.0f us, Redis %.0f us, ratio %.2f",
                readers.size() + 1, best[0], best[1], best[0] / best[1]);
    }

    /** Fails if a reader has the old value after an eviction. */
    private static double medianMicros(Prices writer, List<Prices> readers, int samples) {
        double[] micros = new double[samples];
        IntConsumer read = value -> readers.forEach(reader -> {
            if (reader.find(-1, value) != value) {
                throw new IllegalStateException("an instance has the old value");
            }
        });
        for (int i = 0; i < samples; i++) {
            long start = System.nanoTime();
            writer.changed(-1);
            micros[i] = (System.nanoTime() - start) / 1e3;
            read.accept(i);
        }
        Arrays.sort(micros);
        return micros[samples / 2];
    }

    private static void print(String format, Object... figures) {
        System.out.println(String.format(Locale.ROOT, format, figures));
    }
}
