package dev.hearsay.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.spring.test.Applications;
import dev.hearsay.spring.test.HearsayTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** {@link Partitions} as an ordinary bean. A partition's state counts how often it has moved. */
@HearsayTest(value = HandoffTest.App.class, instances = 1, properties = "spring.main.web-application-type=none")
@Tag("slow")
class HandoffTest {
    private static final int COUNT = 16;
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Map<Integer, AtomicInteger> HOLDERS = new ConcurrentHashMap<>();
    private static final List<String> FAULTS = new CopyOnWriteArrayList<>();

    static class Database implements AutoCloseable {
        final Map<Integer, Byte> moves = new ConcurrentHashMap<>();
        final List<String> steps = new CopyOnWriteArrayList<>();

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
        Partitions partitions(Cluster cluster, Database database) {
            return cluster.partitions()
                    .amongAll()
                    .onConflictKeepOlder()
                    .count(COUNT)
                    .onAcquire((partition, state) -> {
                        if (HOLDERS.computeIfAbsent(partition, none -> new AtomicInteger())
                                        .incrementAndGet()
                                > 1) {
                            FAULTS.add("partition " + partition + " has two holders");
                        }
                        database.moves.put(partition, state.length == 0 ? 0 : state[0]);
                    })
                    .onRelease(partition -> {
                        HOLDERS.get(partition).decrementAndGet();
                        database.steps.add("released");
                        return new byte[] {(byte) (database.moves.remove(partition) + 1)};
                    })
                    .build();
        }

        @Bean
        LifecycleStep webServer(Database database) {
            return new LifecycleStep(WebServerApplicationContext.GRACEFUL_SHUTDOWN_PHASE - 1024) {
                @Override
                void onStart() {}

                @Override
                void onStop() {
                    database.steps.add("server stopped");
                }
            };
        }
    }

    @Test
    void a_start_doubles_nothing_and_a_shutdown_hands_over_between_web_server_and_beans(Applications applications) {
        Database first = applications.get(0).getBean(Database.class);
        await().atMost(PATIENCE).until(() -> first.moves.size() == COUNT);

        ConfigurableApplicationContext context = applications.start();
        Database second = context.getBean(Database.class);
        Partitions partitions = context.getBean(Partitions.class);
        await().atMost(PATIENCE)
                .until(() -> !second.moves.isEmpty()
                        && second.moves.size() == partitions.mine().size());
        List<Integer> moved = List.copyOf(second.moves.keySet());
        context.close();

        assertThat(FAULTS).isEmpty();
        assertThat(second.steps.stream().distinct()).containsExactly("server stopped", "released", "database closed");
        assertThat(second.steps).endsWith("database closed");
        await().atMost(PATIENCE).until(() -> first.moves.size() == COUNT);
        assertThat(moved).isNotEmpty().allMatch(partition -> first.moves.get(partition) == 2);
    }
}
