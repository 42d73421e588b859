package dev.hearsay.cache;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.HearsayFailure;
import dev.hearsay.api.Seeds;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfirmTest {
    private final Instances app = new Instances(3, 1);
    private final SimulatedClusters sim = app.sim;

    @ParameterizedTest
    @ValueSource(ints = {2, 100, 3000})
    void noReadIsStaleAfterAConfirmation(int keys) {
        app.read(1, -1);
        for (int round = 1; round <= 3; round++) {
            IntStream.range(0, keys).forEach(key -> app.change(0, key));
            sim.await(app.caches.get(0).confirm(), ofSeconds(1));
            for (int key = 0; key < keys; key++) {
                assertEquals(List.of(round, round), List.of(app.read(1, key), app.read(2, key)));
            }
        }
        assertNotNull(app.rows(1).getIfPresent(-1));
        assertTrue(app.caches.get(0).confirm().isDone());
    }

    @Test
    void confirmationCoversKeysThatTheLogHasDropped() {
        app.read(1, 5);
        IntStream.range(0, InvalidationLog.MAX_KEPT + 100).forEach(key -> app.change(0, key));
        sim.await(app.caches.get(0).confirm(), ofSeconds(1));
        assertEquals(1, app.read(1, 5));
    }

    @Test
    void drainingInstanceConfirms() {
        assertTrue(sim.cluster(1).gracefulLeave().admit(new CompletableFuture<>()));
        var _ = sim.cluster(1).leave();
        sim.run(ofSeconds(1));
        app.change(0, 1);
        sim.await(app.caches.get(0).confirm(), ofMillis(100));
    }

    @Test
    void hungInstanceIsNamedUntilItIsDeclaredFailed() {
        sim.pause(2);
        assertEquals(List.of("n2"), failedConfirmation().members());
        sim.await(() -> !sim.cluster(0).member("n2").orElseThrow().status().live(), ofSeconds(30));
        app.change(0, 1);
        sim.await(app.caches.get(0).confirm(), ofMillis(100));
    }

    @Test
    void instanceWithoutRequestsDoesNotCountAsConfirmed() {
        app.caches.get(2).close();
        app.builderWithoutCollectors(2).start();
        sim.run(ofSeconds(1));
        assertTrue(failedConfirmation().getMessage().contains("the caches of 'n2' are not open"));
    }

    @Test
    void failedConfirmationHasInvalidatedAndSucceedsLater() {
        app.read(1, 1);
        sim.pause(2);
        HearsayFailure failure = failedConfirmation();
        assertTrue(failure.mayHaveTakenEffect() && failure.retryMayHelp());
        assertEquals(1, app.read(1, 1));
        sim.resume(2).await(app.caches.get(0).confirm(), ofSeconds(1));
    }

    @Test
    void confirmationThatACloseCutsShortCannotBeRepeated() {
        sim.pause(2);
        app.change(0, 1);
        var call = app.caches.get(0).confirm(ofSeconds(60));
        sim.cluster(0).gracefulLeave().timeout(ofSeconds(1));
        sim.cluster(0).close();
        HearsayFailure failure = sim.await(call.handle((done, thrown) -> HearsayFailure.of(thrown)), ofSeconds(5))
                .orElseThrow();
        assertTrue(failure.mayHaveTakenEffect());
        assertFalse(failure.retryMayHelp());
    }

    @Test
    void memberThatIsNotReadyCannotConfirm() {
        sim.crash(0).isolate(0).restart(0).seeds(Seeds.of("n1"));
        app.caches.set(0, app.builder(0).start());
        app.change(0, 1);
        assertTrue(app.caches.get(0).confirm().isCompletedExceptionally());
        app.read(1, 2);
        app.change(0, 2);
        sim.heal().await(sim.cluster(0).ready(), ofSeconds(60));
        sim.await(app.caches.get(0).confirm(), ofSeconds(1));
        assertEquals(1, app.read(1, 2));
    }

    private UnconfirmedInvalidationException failedConfirmation() {
        app.change(0, 1);
        Throwable failure = sim.await(app.caches.get(0).confirm().handle((done, thrown) -> thrown), ofMillis(1100));
        return assertInstanceOf(UnconfirmedInvalidationException.class, failure.getCause());
    }
}
