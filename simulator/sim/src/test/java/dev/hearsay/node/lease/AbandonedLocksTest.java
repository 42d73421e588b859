package dev.hearsay.node.lease;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.lease.Grant;
import dev.hearsay.api.lease.LeaseException;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A caller learns that it has lost a lock, and gets none that it no longer waits for. */
class AbandonedLocksTest implements OneSeed {
    private final SimulatedClusters clusters = SimulatedClusters.of(4)
            .seed(seed())
            .together()
            .voters(0, 1, 2)
            .start()
            .run(ofSeconds(6));

    @AfterEach
    void close() {
        clusters.close();
    }

    private Leases leases(int member) {
        return clusters.cluster(member).leases();
    }

    private CompletableFuture<? extends Grant> lock(int member, boolean claim) {
        return claim ? leases(member).claim("job") : leases(member).hold("job");
    }

    private Grant lostGrant(boolean claim) {
        Grant grant = clusters.await(lock(3, claim), ofSeconds(1));
        clusters.isolate(3).await(lock(0, claim), ofSeconds(60));
        clusters.heal().await(grant.ended(), ofSeconds(100));
        return grant;
    }

    @ParameterizedTest(name = "claim: {0}")
    @ValueSource(booleans = {false, true})
    void closingALostLockThrowsOnce(boolean claim) {
        Grant grant = lostGrant(claim);

        LeaseException lost = assertThrows(LeaseException.class, grant::close);
        assertTrue(lost.mayHaveTakenEffect());
        assertFalse(lost.retryMayHelp());
        grant.close();
    }

    @ParameterizedTest(name = "claim: {0}")
    @ValueSource(booleans = {false, true})
    void releaseSaysWhetherTheLockHasLasted(boolean claim) {
        Grant kept = clusters.await(lock(3, claim), ofSeconds(1));
        assertTrue(kept.release());
        assertTrue(kept.release());
        kept.close();

        Grant lost = lostGrant(claim);
        assertFalse(lost.release());
        assertFalse(lost.release());
        lost.close();
    }

    @ParameterizedTest(name = "claim: {0}, with its own timeout: {1}, interrupted: {2}")
    @CsvSource({
        "false, false, false", "false, false, true", "false, true, false",
        "true, false, false", "true, false, true", "true, true, false"
    })
    void aWaitThatEndsEarlyWithdrawsTheRequest(boolean claim, boolean timed, boolean interrupted) {
        Grant holder = clusters.await(lock(0, claim), ofSeconds(1));
        CompletableFuture<?> waiter = !timed
                ? lock(3, claim)
                : claim ? leases(3).tryClaim("job", ofSeconds(60)) : leases(3).tryHold("job", ofSeconds(60));
        if (interrupted) {
            Thread.currentThread().interrupt();
            assertThrows(InterruptedException.class, waiter::get);
        } else {
            assertThrows(TimeoutException.class, () -> waiter.get(1, SECONDS));
        }
        holder.close();
        clusters.run(ofSeconds(1));

        assertTrue(waiter.isCancelled());
        clusters.await(lock(1, claim), ofSeconds(1));
    }

    @ParameterizedTest(name = "claim: {0}, {1}")
    @CsvSource({"false, get", "false, cancel", "false, fail", "false, complete", "true, get", "true, fail"})
    void givingUpAChainedFutureWithdrawsTheRequest(boolean claim, String how) {
        Grant holder = clusters.await(lock(0, claim), ofSeconds(1));
        CompletableFuture<Long> chained =
                lock(3, claim).thenApply(List::of).thenApply(all -> all.get(0).token());
        switch (how) {
            case "get" -> assertThrows(TimeoutException.class, () -> chained.get(1, SECONDS));
            case "cancel" -> chained.cancel(false);
            case "fail" -> chained.completeExceptionally(new TimeoutException());
            default -> chained.complete(0L);
        }
        holder.close();
        clusters.run(ofSeconds(1));

        clusters.await(lock(1, claim), ofSeconds(1));
    }

    @ParameterizedTest(name = "claim: {0}")
    @ValueSource(booleans = {false, true})
    void aCopyCanBePolled(boolean claim) {
        Grant holder = clusters.await(lock(0, claim), ofSeconds(1));
        CompletableFuture<Grant> copy =
                lock(3, claim).thenApply(Grant.class::cast).copy();
        assertThrows(TimeoutException.class, () -> copy.get(1, SECONDS));
        holder.close();

        assertTrue(clusters.await(copy, ofSeconds(1)).isHeld());
    }

    @ParameterizedTest(name = "claim: {0}")
    @ValueSource(booleans = {false, true})
    void aTimeoutDuringTheWorkLeavesTheLockToIt(boolean claim) {
        List<Grant> granted = new ArrayList<>();
        CompletableFuture<Object> work = lock(3, claim).thenCompose(grant -> {
            granted.add(grant);
            return new CompletableFuture<>();
        });
        assertThrows(TimeoutException.class, () -> work.get(1, SECONDS));
        work.cancel(false);
        clusters.run(ofSeconds(1));

        assertTrue(granted.get(0).isHeld());
    }
}
