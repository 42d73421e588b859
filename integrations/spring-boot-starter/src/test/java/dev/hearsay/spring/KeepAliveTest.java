package dev.hearsay.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.topic.TopicMessage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/** An application without a web server has a thread that is no daemon while it has work, or {@code main} may start some. */
@Tag("slow")
class KeepAliveTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @ImportAutoConfiguration(HearsayAutoConfiguration.class)
    static class Worker {}

    static class Orders {
        @HearsayListener("orders")
        void on(TopicMessage<String> order) {}
    }

    /** What a runner starts, without any bean. */
    @SuppressWarnings("ImmutableEnumChecker") // A lambda.
    enum Work {
        JOB(cluster -> cluster.leases().withClaims().every("job", Duration.ofHours(1), _ -> {})),
        LEADER(cluster -> cluster.leases().withClaims().lead("leader", _ -> {})),
        ENTITIES(cluster -> cluster.entities("lots", key -> key)
                .onRequest(RequestType.of("bid"), (_, bid) -> bid)
                .build()),
        PARTITIONS(cluster -> cluster.partitions()
                .amongHolders()
                .onAcquireWithoutData(_ -> {})
                .onReleaseWithoutData(_ -> {})
                .build());

        final Function<Cluster, AutoCloseable> start;

        Work(Function<Cluster, AutoCloseable> start) {
            this.start = start;
        }
    }

    private final List<Thread> others = keepers();
    private AutoCloseable started = () -> {};

    @ParameterizedTest
    @EnumSource
    void aWorkerRunsUntilItsWorkIsClosed(Work work) throws Exception {
        try (var _ = inMain(() -> start(Object.class, work.start))) {
            Thread keeper = keeper();
            started.close();
            assertThat(keeper.join(PATIENCE)).isTrue();
        }
    }

    @Test
    void aWorkerRunsForAJobThatMainStartsAfterTheApplication() throws Exception {
        try (var _ = inMain(() -> {
            var context = start(Object.class, _ -> null);
            started = Work.JOB.start.apply(context.getBean(Cluster.class));
            return context;
        })) {
            Thread keeper = keeper();
            started.close();
            assertThat(keeper.join(PATIENCE)).isTrue();
        }
    }

    @Test
    void aWorkerWithAListenerMethodRunsUntilItsContextIsClosed() throws Exception {
        var context = inMain(() -> start(Orders.class, _ -> null));
        Thread keeper = keeper();
        context.close();
        assertThat(keeper.join(PATIENCE)).isTrue();
    }

    static class Subscriber implements Cluster.Subscription {
        private final Cluster.Subscription subscription;

        Subscriber(Cluster cluster) {
            subscription = cluster.topic("orders", Codec.TEXT).subscribe(_ -> {});
        }

        @Override
        public void close() {
            subscription.close();
        }
    }

    @Test
    void aWorkerWithASubscriptionBeanRunsUntilItsMemberIsClosed() throws Exception {
        try (var context = inMain(() -> start(Subscriber.class, _ -> null))) {
            Thread keeper = keeper();
            context.getBean(Cluster.class).close();
            assertThat(keeper.join(PATIENCE)).isTrue();
        }
    }

    @Test
    void anApplicationThatOnlySendsEnds() throws Exception {
        try (var _ = inMain(() -> start(Object.class, cluster -> cluster.entities("lots")))) {
            for (Thread keeper : keepers()) {
                assertThat(others.contains(keeper) || keeper.join(PATIENCE)).isTrue();
            }
        }
    }

    @Test
    void aOneOffRunnerWithAListenerEndsIfItSaysSo() {
        try (var _ = start(Orders.class, _ -> null, "--spring.main.keep-alive=false")) {
            assertThat(others).containsAll(keepers());
        }
    }

    /** Starts the application on a thread that is no daemon, and has ended when this returns. */
    private static <T> T inMain(Supplier<T> main) throws InterruptedException {
        var thread = new CompletableFuture<Thread>();
        var context = CompletableFuture.supplyAsync(
                main, task -> thread.complete(Thread.ofPlatform().daemon(false).start(task)));
        assertThat(thread.join().join(PATIENCE.multipliedBy(4))).isTrue();
        return context.join();
    }

    /** Returns the thread that outlives {@code main}. */
    private Thread keeper() throws InterruptedException {
        List<Thread> own =
                keepers().stream().filter(each -> !others.contains(each)).toList();
        assertThat(own).hasSize(1);
        assertThat(own.getFirst().join(Duration.ofMillis(200))).isFalse();
        return own.getFirst();
    }

    private static List<Thread> keepers() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !thread.isDaemon() && thread.getName().startsWith("hearsay"))
                .toList();
    }

    private ConfigurableApplicationContext start(
            Class<?> bean, Function<Cluster, AutoCloseable> runner, String... arguments) {
        SpringApplication application = new SpringApplication(Worker.class);
        application.setDefaultProperties(Map.of(
                "spring.main.web-application-type", "none",
                "spring.main.banner-mode", "off",
                "hearsay.bind", "127.0.0.1:0",
                "hearsay.join-timeout", "0"));
        application.addInitializers((GenericApplicationContext context) -> {
            context.registerBean(bean);
            context.registerBean(
                    ApplicationRunner.class, () -> _ -> started = runner.apply(context.getBean(Cluster.class)));
        });
        // The random tests have a system property of that name.
        return application.run(Stream.concat(Stream.of("--hearsay.seeds="), Stream.of(arguments))
                .toArray(String[]::new));
    }
}
