package dev.hearsay.sim.cluster;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.lease.Claim;
import dev.hearsay.sim.InvariantViolation;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Code that waits for futures, as the manual teaches, in virtual time. */
class WaitsTest {
    private final SimulatedClustersBuilder builder = SimulatedClusters.of(2).together();
    private final List<String> seen = new ArrayList<>();
    private SimulatedClusters clusters;

    @AfterEach
    void close() {
        clusters.close();
    }

    private CompletableFuture<Claim> claim(int node) {
        return clusters.cluster(node).leases().claim(List.of("door"));
    }

    private static void assertFails(Class<? extends Throwable> type, String text, Executable call) {
        String message = assertThrows(type, call).getMessage();
        assertTrue(message.contains(text), message);
    }

    @Test
    void theTestWaitsUntilTheFutureIsDone() throws Exception {
        clusters = builder.start();
        clusters.after(ofSeconds(90), claim(0).join()::close);
        assertTrue(claim(1).thenApply(Claim::isHeld).get());
        assertEquals(90, clusters.now().toSeconds());
        assertTrue(clusters.terminate(0).join());
    }

    @Test
    void aTimeoutCountsVirtualTime() throws Exception {
        clusters = builder.callbackThreads().start();
        var closed = clusters.cluster(1).closed();
        Runnable wait = () -> assertThrows(TimeoutException.class, () -> closed.get(70, SECONDS));
        wait.run();
        clusters.scheduler(1).submit(wait).get(Long.MAX_VALUE, SECONDS);
        assertEquals(ofSeconds(140), clusters.now());
    }

    @Test
    void handlersThatWaitRepeatWithTheirSeed() {
        for (int run = 0; run < 2; run++) {
            clusters = builder.callbackThreads().loss(0.05).start();
            var visits = clusters.cluster(1).state().confirmedBy(1).counter("visits");
            clusters.cluster(1).onRequest("visit", request -> {
                visits.add(1).join();
                return request.payload();
            });
            IntStream.range(0, 20)
                    .mapToObj(i -> clusters.cluster(0).request("n1", "visit", new byte[0]))
                    .toList()
                    .forEach(CompletableFuture::join);
            assertEquals(20, clusters.cluster(0).state().counter("visits").value());
            seen.add(clusters.now() + " " + clusters.simulation().traceHash());
            clusters.close();
        }
        assertEquals(seen.get(0), seen.get(1));
    }

    private void getAndJoin() {
        // An interrupted wait for the claim itself would withdraw it.
        var door = claim(1).copy();
        assertThrows(InterruptedException.class, door::get);
        seen.add(clusters.now().toSeconds() + " " + Thread.interrupted());
        door.join();
        seen.add(clusters.now().toSeconds() + " " + Thread.interrupted());
    }

    private void interruptTwiceAndRelease(Runnable interrupt) {
        clusters.after(ofSeconds(1), interrupt)
                .after(ofSeconds(2), interrupt)
                .after(ofSeconds(3), claim(0).join()::close);
    }

    @Test
    void anInterruptEndsTheGetOfACallbackButNotItsJoin() {
        clusters = builder.callbackThreads().start();
        interruptTwiceAndRelease(clusters.scheduler(1)::shutdownNow);
        clusters.scheduler(1).execute(this::getAndJoin);
        clusters.run(ofSeconds(5));
        assertEquals(List.of("1 false", "3 true"), seen);
    }

    @Test
    void anInterruptEndsTheGetOfTheTestButNotItsJoin() {
        clusters = builder.start();
        interruptTwiceAndRelease(() -> Thread.currentThread().interrupt());
        getAndJoin();
        assertEquals(List.of("1 false", "3 true"), seen);
    }

    @Test
    void anEndlessWaitFailsAndNamesTheCallbacksThatWait() {
        clusters = builder.callbackThreads().start();
        claim(0).join();
        Future<Claim> task = clusters.scheduler(1).submit(() -> claim(1).join());
        assertFails(InvariantViolation.class, "wait for a future: [" + WaitsTest.class.getName(), task::get);
    }

    @Test
    void aCallbackMayWaitForHours() throws Exception {
        clusters = builder.callbackThreads().start();
        clusters.after(ofHours(2), claim(0).join()::close);
        assertTrue(clusters.scheduler(1)
                .submit(() -> claim(1).join())
                .get(7_201, SECONDS)
                .isHeld());
    }

    @Test
    void aWaitFailsWhenTheProcessOfItsFutureIsKilled() {
        clusters = builder.start();
        clusters.after(ofSeconds(3), () -> clusters.crash(0));
        assertFails(
                InvariantViolation.class,
                "process has ended",
                clusters.cluster(0).closed()::join);
        assertEquals(ofSeconds(3), clusters.now());
    }

    @Test
    void aCallbackOnTheThreadOfTheTestIsToldTheSetting() {
        clusters = builder.start();
        clusters.scheduler(0).execute(() -> claim(0).join());
        assertFails(InvariantViolation.class, "callbackThreads()", () -> clusters.run(ofSeconds(1)));
    }

    @Test
    void aTaskCannotWaitForItsOwnScheduler() {
        clusters = builder.callbackThreads().start();
        var scheduler = clusters.scheduler(0);
        assertFails(
                ExecutionException.class,
                "only thread",
                scheduler.submit(() -> scheduler.submit(() -> 1).get())::get);
    }

    @Test
    void aWaitForAFutureOfTheJdkFailsWithAdvice() {
        clusters = builder.blockingLimit(ofMillis(700)).start();
        assertFails(
                CompletionException.class,
                "Pass that future to await",
                CompletableFuture.allOf(claim(0), claim(1))::join);
    }
}
