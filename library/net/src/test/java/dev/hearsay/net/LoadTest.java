package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.core.Config;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What the driver measures about itself. */
class LoadTest {
    @Test
    void a_node_whose_loop_stood_still_says_for_how_long() throws Exception {
        // Half the probe timeout counts as a pause, so no shorter one can become the last.
        Config config = Nodes.FAST.toBuilder()
                .protocolPeriod(Duration.ofMillis(500))
                .probeTimeout(Duration.ofMillis(400))
                .build();
        try (Nodes nodes = Nodes.onOneLoop()) {
            Cluster node = nodes.start(Nodes.builder("stalled").config(config));

            // An idle node sleeps for up to a period, and cannot see that part of a pause.
            stall(nodes.loop(), 200 + TimeUnit.NANOSECONDS.toMillis(config.protocolPeriodNanos()));
            Await.until(
                    () -> "a pause of 200 ms or more, of " + node.stats(),
                    () -> Nodes.stat(node, "hearsay.last_pause_ms") >= 200);
            assertTrue(
                    Nodes.stat(node, "hearsay.local_pauses") > 0,
                    () -> node.stats().toString());
            assertTrue(
                    Nodes.stat(node, "hearsay.lag_worst_minute_ms") >= 200,
                    () -> node.stats().toString());
        }
    }

    /** Keeps the loop from doing anything else, for that long at least. */
    private static void stall(EventLoop loop, long millis) throws InterruptedException {
        CountDownLatch entered = new CountDownLatch(1);
        CountDownLatch over = new CountDownLatch(1);
        loop.execute(() -> {
            entered.countDown();
            try {
                assertTrue(over.await(20, TimeUnit.SECONDS));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        assertTrue(entered.await(20, TimeUnit.SECONDS));
        long begun = System.nanoTime();
        Await.until(() -> "time passes", () -> System.nanoTime() - begun >= TimeUnit.MILLISECONDS.toNanos(millis));
        over.countDown();
    }
}
