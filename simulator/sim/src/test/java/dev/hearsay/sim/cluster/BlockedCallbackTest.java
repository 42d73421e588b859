package dev.hearsay.sim.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.lease.Lease;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.sim.InvariantViolation;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BlockedCallbackTest {
    private static final Duration LIMIT = Duration.ofSeconds(1);

    private final CountDownLatch testEnded = new CountDownLatch(1);

    @AfterEach
    void freeCallbacks() {
        testEnded.countDown();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void loopOnALeaseFailsWithoutWaitingForTheLimit(boolean threads) {
        assertNamed("bill", this::bill, threads, Duration.ofHours(1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void waitingCallbackFails(boolean threads) {
        assertNamed("awaitLatch", this::awaitLatch, threads, LIMIT);
    }

    @Test
    void loopThatIgnoresInterruptsFailsOnACallbackThread() {
        assertNamed("spin", this::spin, true, LIMIT);
    }

    @Test
    void blockedConditionOfAwaitFails() {
        try (SimulatedClusters clusters =
                SimulatedClusters.of(1).callbackThreads().blockingLimit(LIMIT).start()) {
            String message = assertThrows(InvariantViolation.class, () -> clusters.await(this::waitForLock, LIMIT))
                    .getMessage();
            assertTrue(message.contains("BlockedCallbackTest.waitForLock("), message);
        }
    }

    private boolean waitForLock() {
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.park();
        }
        return true;
    }

    private void bill(Lease lease) {
        while (lease.isHeld()) {
            Thread.onSpinWait();
        }
    }

    private void awaitLatch(Lease lease) throws InterruptedException {
        testEnded.await();
    }

    private void spin(Lease lease) {
        while (testEnded.getCount() > 0) {
            Thread.onSpinWait();
        }
    }

    private static void assertNamed(String method, Leases.Job job, boolean threads, Duration limit) {
        SimulatedClustersBuilder builder = SimulatedClusters.of(1).voters(0).blockingLimit(limit);
        try (SimulatedClusters clusters = (threads ? builder.callbackThreads() : builder).start()) {
            clusters.cluster(0).leases().lead("billing", job);
            String message = assertThrows(InvariantViolation.class, () -> clusters.run(Duration.ofMinutes(1)))
                    .getMessage();
            String callback = BlockedCallbackTest.class.getName() + "." + method + "(BlockedCallbackTest.java:";
            assertTrue(message.startsWith("n0: the callback " + callback), message);
            assertFalse(Thread.interrupted(), "the interrupt has reached the test");
        }
    }
}
