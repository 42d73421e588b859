package dev.hearsay.net;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.api.lease.Leases;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Jobs that block, which virtual time cannot have. */
@Tag("slow")
class LeadOverSocketsTest {
    /** Blocks until it is interrupted, and then cleans up until the test lets it return. */
    private static final class Job implements Leases.Job {
        final CompletableFuture<Lease> began = new CompletableFuture<>();
        final CompletableFuture<Void> interrupted = new CompletableFuture<>();
        final CompletableFuture<Void> mayReturn = new CompletableFuture<>();

        @Override
        public void run(Lease lease) {
            began.complete(lease);
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                interrupted.complete(null);
                mayReturn.join();
            }
        }
    }

    @Test
    void aJobIsInterruptedAndItsLeaseMovesOnlyWhenItHasReturned() throws Exception {
        Job first = new Job();
        Job second = new Job();
        second.mayReturn.complete(null);
        try (Cluster a = Nodes.builder("a").voters("a").start();
                Cluster b =
                        Nodes.builder("b").voters("a").seeds(Nodes.address(a)).start()) {
            Cluster.Subscription leading = a.leases().lead("job", first);
            Lease earlier = first.began.get(60, SECONDS);
            b.leases().lead("job", second);

            leading.close();
            first.interrupted.get(60, SECONDS);
            assertFalse(earlier.isHeld());
            assertTrue(a.leases().tryHold("job").get(60, SECONDS).isEmpty());
            assertFalse(second.began.isDone());

            first.mayReturn.complete(null);
            assertTrue(second.began.get(60, SECONDS).token() > earlier.token());
            b.leave().get(60, SECONDS);
            assertTrue(second.interrupted.isDone());
            assertTrue(a.leases().tryHold("job").get(60, SECONDS).isPresent());
        } finally {
            first.mayReturn.complete(null);
        }
    }

    @Test
    void closingNodeRenewsUntilItsJobHasReturned() throws Exception {
        Job job = new Job();
        try (Cluster a = Nodes.builder("a").voters("a").start()) {
            Cluster b = Nodes.builder("b")
                    .voters("a")
                    .seeds(Nodes.address(a))
                    .shutdownTimeout(Duration.ofMinutes(2))
                    .start();
            b.leases().lead("job", job);
            job.began.get(60, SECONDS);
            CompletableFuture<Void> closed = CompletableFuture.runAsync(b::close);
            assertTrue(a.leases()
                    .tryHold("job", Duration.ofSeconds(12))
                    .get(60, SECONDS)
                    .isEmpty());
            job.mayReturn.complete(null);
            closed.get(60, SECONDS);
            assertTrue(a.leases().tryHold("job").get(60, SECONDS).isPresent());
        } finally {
            job.mayReturn.complete(null);
        }
    }
}
