package dev.hearsay.bench.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LedgerTest {
    private final Ledger ledger = new Ledger(() -> Duration.ZERO);

    @Test
    void aHandoffWithoutTheLastUpdateIsALoss() {
        ledger.onAcquire(7, 0);
        ledger.onUpdate(7);
        ledger.onRelease(7);
        ledger.onAcquire(7, 1);
        assertEquals(Map.of("a partition lost data", 1), ledger.violations());
    }

    @Test
    void anAcquisitionBeforeTheReleaseIsASecondHolder() {
        ledger.onAcquire(7, 0);
        ledger.onAcquire(7, 1);
        assertEquals(Map.of("a partition has two holders", 1), ledger.violations());
    }

    @Test
    void aCallIsOpenUntilItFailsAndThenAViolation() {
        CompletableFuture<Void> call = new CompletableFuture<>();
        ledger.call("write", call, done -> {});
        assertEquals(1, ledger.openCalls());
        call.completeExceptionally(new IllegalStateException("full"));
        assertEquals(0, ledger.openCalls());
        assertEquals(Map.of("write failed: java.lang.IllegalStateException: full", 1), ledger.violations());
    }
}
