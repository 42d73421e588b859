package dev.hearsay.experiment.survivable;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.experiment.survivable.Script.Fault;
import dev.hearsay.experiment.survivable.Script.Pace;
import dev.hearsay.experiment.survivable.Script.Seeding;
import dev.hearsay.sim.InvariantViolation;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LedgerTest {
    private static final Fault KILL = new Fault(Fault.Kind.KILL, 0, 0, 1, 0, 0);

    private final SimulatedClusters clusters = SimulatedClusters.of(3).start();
    private final Ledger ledger = ledger(KILL, Mishaps.NONE);

    private Ledger ledger(Fault fault, Mishaps mishaps, Exclusion... waivers) {
        return new Ledger(
                clusters,
                new Script(
                        1,
                        Seeding.ALL_REPLICAS,
                        Set.of(),
                        2,
                        1,
                        1,
                        Pace.INSTANT,
                        List.of(),
                        fault,
                        Setup.PLAIN,
                        mishaps,
                        List.of(waivers)));
    }

    @Test
    void killDoesNotWriteOffThePartitionOfASurvivor() {
        ledger.onAcquire(0, 0, 0);
        ledger.onAcquire(1, 1, 0);
        ledger.onKilled(0, Set.of());
        ledger.onAcquire(2, 0, 0);
        ledger.onRelease(1, 1);
        ledger.onAcquire(2, 1, 0);
        assertRunFails("n2: partition 1 has lost updates");
    }

    @Test
    void killWritesOffAPartitionOnlyOnce() {
        ledger.onAcquire(0, 0, 0);
        ledger.onKilled(0, Set.of());
        ledger.onAcquire(1, 0, 0);
        ledger.onRelease(1, 0);
        ledger.onAcquire(2, 0, 0);
        assertRunFails("n2: partition 0 has lost updates");
    }

    @Test
    void killDoesNotWriteOffTheConfirmedWritesOfItsVictim() {
        ledger.onWritten(0, List.of("order"));
        ledger.onCopied(0, List.of("order"));
        ledger.onKilled(0, Set.of("order"));
        ledger.verifyWrites(1, Set.of());
        assertRunFails("n1: an acknowledged write is lost: order");
    }

    @Test
    void killWritesOffOnlySoleCopies() {
        ledger.onWritten(0, List.of("sole", "shared"));
        ledger.onKilled(0, Set.of("sole"));
        ledger.verifyWrites(1, Set.of());
        assertRunFails("n1: an acknowledged write is lost: shared, and 0 more");
    }

    @Test
    void killWritesOffOnlyTheRemovalsThatItsVictimMayHaveHadAlone() {
        ledger.onRemoved("by the victim", () -> false, 0);
        ledger.onRemoved("by a leaver", () -> true, 1);
        ledger.onRemoved("by one that stays", () -> false, 2);
        ledger.onKilled(0, Set.of());
        ledger.verifyWrites(2, Set.of("by the victim", "by a leaver", "by one that stays"));
        assertRunFails("n2: a value has returned: by one that stays");
    }

    @Test
    void faultAllowsNoFailureInTheFinalRound() {
        ledger.onDisruption(1, "early");
        ledger.beginFinalRound();
        ledger.onDisruption(1, "late");
        assertRunFails("n1: late");
    }

    @Test
    void longOutageAllowsASecondHolderOnlyUntilTheEnd() {
        Ledger split = ledger(new Fault(Fault.Kind.ISOLATE, 0, 0, 1, 0, 60_000), Mishaps.NONE, Exclusion.LONG_OUTAGE);
        split.onAcquire(0, 0, 0);
        split.onAcquire(1, 0, 0);
        split.verifyHolders();
        assertRunFails("partition 0 keeps the holders [0, 1]");
    }

    @Test
    void failedReleaseWritesOffOnlyItsOwnPartition() {
        for (int partition = 0; partition < 2; partition++) {
            ledger.onAcquire(0, partition, 0);
            ledger.onRelease(0, partition);
        }
        ledger.onReleaseFailed(0);
        ledger.onAcquire(1, 0, 0);
        ledger.onAcquire(1, 1, 0);
        assertRunFails("n1: partition 1 has lost updates");
    }

    @Test
    void mishapExcusesOnlyCallsThatNeedTheApplication() {
        Ledger buggy = ledger(Fault.NONE, new Mishaps(5, Mishaps.Outage.NONE, 0, 0, 0));
        buggy.onHandlerDisruption(1, "a request");
        buggy.onDisruption(1, "a write");
        assertRunFails("n1: a write");
    }

    private void assertRunFails(String start) {
        String message = assertThrows(InvariantViolation.class, () -> clusters.run(Duration.ofMillis(1)))
                .getMessage();
        assertTrue(message.startsWith(start), message);
    }
}
