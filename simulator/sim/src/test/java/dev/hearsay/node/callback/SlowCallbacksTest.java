package dev.hearsay.node.callback;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.GracefulLeave;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.InvariantViolation;
import dev.hearsay.sim.cluster.Operator;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SlowCallbacksTest implements OneSeed {
    private final SimulatedClusters clusters = SimulatedClusters.of(3)
            .seed(seed())
            .together()
            .voters(0, 1, 2)
            .callbackThreads()
            .start();
    private final List<Long> seconds = new ArrayList<>();

    @AfterEach
    void close() {
        clusters.close();
    }

    private void work() {
        clusters.sleep(ofSeconds(2));
        seconds.add(clusters.now().toSeconds());
    }

    @Test
    void handlersSleepSideBySideAndDelayTheirReplies() {
        clusters.cluster(1).onRequest("work", request -> {
            work();
            return request.payload();
        });
        var first = clusters.cluster(0).request("n1", "work", new byte[0]);
        var second = clusters.cluster(0).request("n1", "work", new byte[0]);
        clusters.run(ofMillis(1_999));
        assertFalse(first.isDone());
        clusters.await(CompletableFuture.allOf(first, second), ofMillis(100));
        assertEquals(List.of(2L, 2L), seconds);
    }

    @Test
    void sleepingListenerDelaysItsNextEvent() {
        clusters.cluster(0).onUserEvent(event -> work());
        clusters.await(clusters.cluster(0).event("a", new byte[0]), ofSeconds(1));
        clusters.await(clusters.cluster(0).event("b", new byte[0]), ofSeconds(1));
        clusters.run(ofSeconds(5));
        assertEquals(List.of(2L, 4L), seconds);
    }

    @Test
    void sleepingTaskDelaysOnlyItsOwnScheduler() {
        List.of(0, 0, 1).forEach(node -> clusters.scheduler(node).execute(this::work));
        clusters.run(ofSeconds(5));
        assertEquals(List.of(2L, 2L, 4L), seconds);
    }

    @Test
    void pauseProlongsASleepAndKillNeverEndsIt() {
        List.of(0, 1).forEach(node -> clusters.scheduler(node).execute(this::work));
        clusters.run(ofSeconds(1)).pause(0).crash(1).restart(1);
        clusters.run(ofSeconds(2)).resume(0).run(ofSeconds(5));
        assertEquals(List.of(3L), seconds);
    }

    @Test
    void leaveInterruptsASleepingJob() {
        List<String> steps = new ArrayList<>();
        clusters.cluster(0).leases().lead("billing", lease -> {
            while (lease.isHeld()) {
                steps.add("bills");
                clusters.sleep(ofHours(1));
            }
            steps.add("interrupted: " + Thread.currentThread().isInterrupted());
        });
        clusters.await(() -> !steps.isEmpty(), ofMinutes(1));
        assertTrue(clusters.await(clusters.terminate(0), ofSeconds(5)));
        assertEquals(List.of("bills", "interrupted: true"), steps);
    }

    @Test
    void exceptionAfterASleepFailsTheRun() {
        clusters.scheduler(0).execute(() -> {
            work();
            throw new IllegalStateException("late");
        });
        var failure = assertThrows(InvariantViolation.class, () -> clusters.run(ofSeconds(3)));
        assertEquals("late", failure.getCause().getMessage());
    }

    @Test
    void closeEndsSleepingAndIdleThreads() throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        clusters.scheduler(0).execute(() -> {
            threads.add(Thread.currentThread());
            work();
        });
        clusters.scheduler(1).execute(() -> threads.add(Thread.currentThread()));
        clusters.run(ofSeconds(1)).close();
        assertEquals(2, threads.size());
        for (Thread thread : threads) {
            thread.join(60_000);
            assertFalse(thread.isAlive());
        }
        assertEquals(List.of(), seconds);
        assertThrows(IllegalStateException.class, () -> clusters.run(ofSeconds(1)));
    }

    @Test
    void sleepIsRefusedOutsideACallbackThread() {
        assertThrows(IllegalStateException.class, this::work);
        SimulatedClusters plain = SimulatedClusters.of(1).seed(seed()).start();
        plain.scheduler(0).execute(() -> plain.sleep(ofSeconds(1)));
        var failure = assertThrows(InvariantViolation.class, () -> plain.run(ofSeconds(1)));
        assertTrue(failure.getMessage().contains("set callbackThreads()"), failure::getMessage);
    }

    @Test
    void refusedSleepFailsTheRunAlthoughAFutureSwallowsIt() {
        SimulatedClusters plain = SimulatedClusters.of(1).seed(seed()).start();
        var _ = plain.cluster(0).event("a", new byte[0]).whenComplete((sent, failure) -> plain.sleep(ofSeconds(1)));
        assertThrows(InvariantViolation.class, () -> plain.run(ofSeconds(1)));
    }

    @Test
    void shutdownNowInterruptsASleepingTask() {
        clusters.scheduler(0).execute(this::work);
        clusters.run(ofSeconds(1)).scheduler(0).shutdownNow();
        clusters.run(ofSeconds(5));
        assertEquals(List.of(1L), seconds);
    }

    @Test
    void supervisorKillsAfterThirtySeconds() {
        GracefulLeave leave = clusters.cluster(2).gracefulLeave();
        leave.timeout(ofMinutes(5));
        assertTrue(leave.admit(new CompletableFuture<>()));
        new Operator(clusters, node -> {}).scaleTo(2, Operator.Stop.TERM);
        assertEquals(ofSeconds(30), clusters.now());
        assertFalse(clusters.simulation().node(2).isUp());
    }

    @Test
    void supervisorKillsAHookThatOutlivesItsNode() {
        var exited = clusters.terminate(0, ofSeconds(1), () -> {
            clusters.cluster(0).close();
            work();
            return CompletableFuture.completedFuture(null);
        });
        assertFalse(clusters.await(exited, ofSeconds(1)));
        clusters.run(ofSeconds(5));
        assertEquals(List.of(), seconds);
    }

    @Test
    void supervisorSparesTheNextProcess() {
        assertTrue(clusters.await(clusters.terminate(0), ofSeconds(5)));
        assertThrows(IllegalStateException.class, () -> clusters.terminate(0));
        clusters.restart(0);
        assertTrue(clusters.run(ofMinutes(1)).simulation().node(0).isUp());
    }
}
