package dev.hearsay.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.SeedSource;
import dev.hearsay.spring.join.FirstJoin;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceInitializationAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** {@code hearsay.seeds=jdbc} with HikariCP and H2. */
@Tag("slow")
class SeedTableTest {
    static final String KEY = "T9jncgl9mbLus+baTTa7q7nPSUrXwbDi2dhbtqir37s=";

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
    private final ApplicationContextRunner plain = Contexts.runner(
                    DataSourceAutoConfiguration.class, DataSourceInitializationAutoConfiguration.class)
            .withPropertyValues("hearsay.seeds=JDBC", "hearsay.join-timeout=10m", "spring.datasource.url=" + url);
    private final ApplicationContextRunner later = plain.withPropertyValues("hearsay.encrypt=" + KEY);
    private final ApplicationContextRunner first =
            later.withPropertyValues("spring.sql.init.schema-locations=classpath:seed-table.sql");

    @Test
    void two_properties_and_a_table_make_a_cluster() {
        first.run(one -> later.run(
                other -> assertThat(other.getBean(Cluster.class).members()).hasSize(2)));
    }

    @Test
    void another_application_with_its_own_key_shares_the_table() {
        first.run(one -> withOtherKey("billing")
                .run(other ->
                        assertThat(other.getBean(FirstJoin.class).readiness()).succeedsWithin(Duration.ofMinutes(1))));
    }

    @Test
    void the_same_application_with_a_new_key_is_not_ready() {
        first.run(one -> withOtherKey("orders")
                .run(other -> await().atMost(Duration.ofMinutes(1))
                        .until(() -> other.getBean(Cluster.class)
                                .lifecycle()
                                .reason()
                                .contains("refuses this member's key"))));
    }

    private ApplicationContextRunner withOtherKey(String application) {
        return plain.withPropertyValues(
                "hearsay.encrypt=" + KEY.replace('T', 'U'),
                "hearsay.join-timeout=50ms",
                "spring.application.name=" + application);
    }

    @Test
    void a_join_in_a_constructor_comes_after_the_schema() {
        first.withBean(EarlyJoiner.class)
                .run(context -> assertThat(context.getBean(Cluster.class).stats())
                        .containsEntry("hearsay.seed_source_failures", "0"));
    }

    static class EarlyJoiner {
        EarlyJoiner(FirstJoin join) {
            join.begin().join();
        }
    }

    @Test
    void the_row_is_deleted_before_a_younger_data_source_closes() {
        first.withBean(EarlyJoiner.class).run(context -> assertThat(rows()).isOne());
        assertThat(rows()).isZero();
    }

    @Test
    void a_shutdown_during_the_join_closes_the_node() throws InterruptedException {
        CompletableFuture<List<String>> answer = new CompletableFuture<>();
        CountDownLatch asked = new CountDownLatch(1);
        var context = new AnnotationConfigApplicationContext();
        TestPropertyValues.of(
                        "hearsay.bind=127.0.0.1:0",
                        "hearsay.seeds=",
                        "hearsay.encrypt=none",
                        "hearsay.join-timeout=10m")
                .applyTo(context);
        context.register(HearsayAutoConfiguration.class);
        context.registerBean(SeedSource.class, () -> self -> {
            asked.countDown();
            return answer.get();
        });
        Thread starter = new Thread(context::refresh);
        Thread closer = new Thread(context::close);
        starter.start();
        asked.await();
        awaitStandstill(starter);
        Cluster cluster = context.getBean(Cluster.class);

        closer.start();
        await().atMost(Duration.ofMinutes(1))
                .during(Duration.ofMillis(300))
                .until(() -> !cluster.closed().isDone());
        answer.complete(List.of("127.0.0.1:" + cluster.self().address().getPort()));

        assertThat(cluster.closed()).succeedsWithin(Duration.ofMinutes(1));
    }

    private static void awaitStandstill(Thread thread) {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> thread.getState().name().endsWith("WAITING"));
    }

    @Test
    void a_missing_key_or_data_source_ends_the_start() {
        plain.run(context -> assertThat(context).getFailure().hasStackTraceContaining("need encryption"));
        Contexts.runner()
                .withPropertyValues("hearsay.seeds=jdbc")
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("write jdbc:7946"));
        Contexts.runner()
                .withPropertyValues("hearsay.seeds=" + url)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("spring.datasource.url"));
    }

    private Integer rows() {
        return new JdbcTemplate(new DriverManagerDataSource(url, "sa", ""))
                .queryForObject("SELECT COUNT(*) FROM hearsay_seeds", Integer.class);
    }
}
