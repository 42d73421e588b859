package dev.hearsay.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.partition.Partitions;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** With default settings, the member leaves on time even if the shutdown is stuck ahead of it. */
@Tag("slow")
@Timeout(180)
class DefaultShutdownTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Stands in for a web server with an open long poll. */
    static final class StuckServer extends LifecycleStep {
        final CompletableFuture<Void> mayStop = new CompletableFuture<>();

        StuckServer() {
            super(DEFAULT_PHASE - 1024);
        }

        @Override
        void onStart() {}

        @Override
        void onStop() {
            mayStop.join();
        }
    }

    @Test
    void memberHandsOverAndLeavesWhileTheWebServerWaits() {
        Set<Integer> held = ConcurrentHashMap.newKeySet();
        Set<Integer> arrived = ConcurrentHashMap.newKeySet();
        try (Cluster heir = Hearsay.builder().name("heir").bind("127.0.0.1", 0).start()) {
            Partitions.of(heir)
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
                    .withBean(StuckServer.class)
                    .run(context -> {
                        StuckServer server = context.getBean(StuckServer.class);
                        CompletableFuture<Void> closed;
                        try {
                            Partitions.of(context.getBean(Cluster.class))
                                    .count(16)
                                    .onAcquire((partition, state) -> held.add(partition))
                                    .onRelease(partition -> new byte[1])
                                    .build();
                            await().atMost(PATIENCE).until(() -> !held.isEmpty());

                            closed = CompletableFuture.runAsync(context::close);

                            await().atMost(PATIENCE)
                                    .until(() -> heir.member("a").orElseThrow().status() == Status.LEFT);
                            assertThat(arrived).isEqualTo(held);
                        } finally {
                            server.mayStop.complete(null);
                        }
                        closed.get();
                    });
        }
    }
}
