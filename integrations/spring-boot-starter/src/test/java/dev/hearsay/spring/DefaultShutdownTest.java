package dev.hearsay.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.GracefulLeave.WhenLate;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With default settings, the member leaves on time even if another bean holds up the shutdown. */
@Tag("slow")
@Timeout(180)
class DefaultShutdownTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Stands in for a web server with an open long poll, or in a lower phase for a scheduler with a long task. */
    static final class StuckBean extends LifecycleStep {
        final CompletableFuture<Void> mayStop = new CompletableFuture<>();

        StuckBean(int phase) {
            super(phase);
        }

        @Override
        void onStart() {}

        @Override
        void onStop() {
            mayStop.join();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "1024, hearsay.drain=2s, LEFT",
        "-1024, hearsay.shutdown-timeout=8s, LEFT",
        "1024, hearsay.leave-budget=12s, ALIVE"
    })
    void memberHandsOverWhileABeanIsStuck(int phaseAboveJobs, String setting, Status status) {
        Set<Integer> held = ConcurrentHashMap.newKeySet();
        Set<Integer> arrived = ConcurrentHashMap.newKeySet();
        try (Cluster heir = Hearsay.builder().name("heir").bind("127.0.0.1", 0).start()) {
            heir.partitions()
                    .amongAll()
                    .count(16)
                    .onAcquire((partition, state) -> {
                        if (state.length > 0) {
                            arrived.add(partition);
                        }
                    })
                    .build();
            Contexts.runner()
                    .withPropertyValues(
                            "hearsay.name=a",
                            "hearsay.seeds=127.0.0.1:" + heir.self().address().getPort())
                    .withPropertyValues(setting)
                    .withBean(StuckBean.class, () -> new StuckBean(LifecycleStep.JOBS + phaseAboveJobs))
                    .run(context -> {
                        StuckBean server = context.getBean(StuckBean.class);
                        CompletableFuture<Void> closed;
                        try {
                            context.getBean(Cluster.class)
                                    .partitions()
                                    .amongAll()
                                    .onConflictKeepOlder()
                                    .count(16)
                                    .onAcquire((partition, state) -> held.add(partition))
                                    .onRelease(partition -> new byte[1])
                                    .build();
                            await().atMost(PATIENCE).until(() -> !held.isEmpty());

                            closed = CompletableFuture.runAsync(context::close);

                            await().atMost(PATIENCE)
                                    .until(() ->
                                            heir.member("a").orElseThrow().status() == status && arrived.equals(held));
                        } finally {
                            server.mayStop.complete(null);
                        }
                        closed.get();
                    });
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"hearsay.drain=2s", "hearsay.shutdown-timeout=8s"})
    void memberWithCachesStaysUntilItIsClosed(String setting) {
        Contexts.runner().withPropertyValues(setting).run(context -> {
            Cluster cluster = context.getBean(Cluster.class);
            ShutdownSettings settings =
                    new ShutdownSettings(context.getBean(HearsayProperties.class), context.getEnvironment());
            cluster.state().fact("region", new byte[1]).join();
            assertEquals(WhenLate.LEAVE, settings.whenLate(cluster));
            cluster.state().fact("hearsay.cache/default", new byte[1]).join();
            assertEquals(WhenLate.HAND_OVER, settings.whenLate(cluster));
        });
    }
}
