package dev.hearsay.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.spring.test.Applications;
import dev.hearsay.spring.test.HearsayTest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** {@link Entities} as an ordinary bean, which nothing injects. */
@HearsayTest(
        value = EntitiesBeanTest.App.class,
        instances = 2,
        properties = {"spring.main.web-application-type=none", "spring.main.lazy-initialization=true"})
@Tag("slow")
class EntitiesBeanTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final RequestType<String, String> SAVE =
            RequestType.of("save", Codec.TEXT, Codec.TEXT).withTimeout(PATIENCE);

    static class Database implements AutoCloseable {
        final List<String> steps = new CopyOnWriteArrayList<>();
        final CountDownLatch commit = new CountDownLatch(1);

        @Override
        public void close() {
            steps.add("database closed");
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(HearsayAutoConfiguration.class)
    static class App {
        @Bean
        Database database() {
            return new Database();
        }

        @Bean
        Entities<String> lots(Cluster cluster, Database database) {
            return cluster.entities("lot", key -> key)
                    .onRequest(SAVE, (lot, nothing) -> {
                        database.steps.add("begun");
                        database.commit.await();
                        database.steps.add("committed");
                        return lot;
                    })
                    .onDrop((key, lot) -> database.steps.add("dropped"))
                    .build();
        }
    }

    @Test
    void a_shutdown_finishes_handlers_and_drops_entities_before_it_closes_their_beans(Applications applications) {
        Entities<?> lots = applications.get(0).getBean(Entities.class);
        ConfigurableApplicationContext second = applications.get(1);
        String owner = second.getBean(Cluster.class).self().name();
        Database database = second.getBean(Database.class);
        String key = await().atMost(PATIENCE)
                .ignoreException(IllegalStateException.class)
                .until(() -> keyOf(lots, owner), found -> !found.isEmpty());
        // Otherwise the first instance might still hold the key.
        await().atMost(PATIENCE).until(() -> holdsItsShare(second.getBean(Cluster.class)));
        applications.get(0).getBean(Database.class).commit.countDown();
        CompletableFuture<String> saved = lots.request(key, SAVE, "");
        await().atMost(PATIENCE).until(() -> database.steps.contains("begun"));

        CompletableFuture<Void> closed = CompletableFuture.runAsync(second::close);
        await().atMost(PATIENCE).until(() -> !lots.owner(key).equals(owner));
        database.commit.countDown();
        closed.join();

        assertThat(saved.join()).isEqualTo(key);
        assertThat(database.steps).containsExactly("begun", "committed", "dropped", "database closed");
        assertThat(lots.request(key, SAVE, "").join()).isEqualTo(key);
    }

    private static boolean holdsItsShare(Cluster cluster) {
        return "0".equals(cluster.stats().get("hearsay.partitions_waiting"))
                && !"0".equals(cluster.stats().get("hearsay.partitions_held"));
    }

    private static String keyOf(Entities<?> lots, String owner) {
        return Stream.iterate("lot", key -> key + "+")
                .limit(100)
                .filter(key -> lots.owner(key).equals(owner))
                .findFirst()
                .orElse("");
    }
}
