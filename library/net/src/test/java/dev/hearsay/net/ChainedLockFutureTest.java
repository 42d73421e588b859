package dev.hearsay.net;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.lease.Claim;
import dev.hearsay.api.lease.Leases;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A timeout on a future that is chained to a lock's leaves no lock behind, with real threads. */
class ChainedLockFutureTest {
    private final ExecutorService executor = Executors.newSingleThreadExecutor();
    private final CountDownLatch executorIsFree = new CountDownLatch(1);
    private final Cluster member =
            Hearsay.builder().bind("127.0.0.1:0").executor(executor).start();

    @AfterEach
    void close() {
        executorIsFree.countDown();
        member.close();
        executor.shutdown();
    }

    @ParameterizedTest(name = "orTimeout: {0}, granted while the executor is busy: {1}")
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void lockIsFreeAfterTheTimeout(boolean orTimeout, boolean granted) throws Exception {
        Leases leases = member.leases();
        Claim holder = leases.claim("job").get(60, SECONDS);
        CompletableFuture<Claim> request = leases.claim("job");
        CompletableFuture<Long> chained = request.thenApply(Claim::token);
        if (granted) {
            var _ = executor.submit(() -> executorIsFree.await(60, SECONDS));
            holder.close();
            request.get(60, SECONDS);
        }

        if (orTimeout) {
            assertThrows(ExecutionException.class, chained.orTimeout(1, MILLISECONDS)::get);
        } else {
            assertThrows(TimeoutException.class, () -> chained.get(1, MILLISECONDS));
        }
        // The timer's thread withdraws the request, and may be slower than this one.
        assertThrows(ExecutionException.class, () -> request.copy().get(10, SECONDS));
        executorIsFree.countDown();
        holder.close();

        assertTrue(leases.tryClaim("job", ofSeconds(10)).join().isPresent());
    }
}
