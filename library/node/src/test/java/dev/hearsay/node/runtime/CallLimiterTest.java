package dev.hearsay.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.node.runtime.CallLimiter.Kind;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CallLimiterTest {
    /** Each write counts as 1,000 bytes, so writers are slowed beyond 12 writes, and refused beyond 24. */
    private static final int WRITE_BYTES = 600;

    private final HeapBudget budget = new HeapBudget(96_000);
    private CallLimiter limiter = new CallLimiter(budget, () -> false);
    private int pauses;
    private int taken;

    private void pauseWith(BooleanSupplier pause) {
        limiter = new CallLimiter(budget, pause);
    }

    /** Returns how many of that many writes are admitted. */
    private int write(int count) {
        int admitted = 0;
        for (int i = 0; i < count; i++) {
            admitted += limiter.enter(Kind.WRITE, WRITE_BYTES) ? 1 : 0;
        }
        return admitted;
    }

    private void takeWrite() {
        taken++;
        limiter.leave(Kind.WRITE, WRITE_BYTES);
    }

    @Test
    void writerWaitsForALoopThatIsSlowButMoves() {
        pauseWith(() -> {
            if (++pauses % (CallLimiter.MAX_IDLE_PAUSES - 1) == 0) {
                takeWrite();
            }
            return true;
        });
        assertEquals(100, write(100));
        assertEquals(13, 100 - taken);
    }

    @Test
    void commandWaitsLikeAWrite() {
        pauseWith(() -> {
            if (++pauses % (CallLimiter.MAX_IDLE_PAUSES - 1) == 0) {
                limiter.leave(Kind.COMMAND, 0);
            }
            return true;
        });
        for (int i = 0; i < 100; i++) {
            assertTrue(limiter.enter(Kind.COMMAND, 0), "command " + i);
        }
    }

    @Test
    void writerThatMustNotWaitHasRoomBesideThoseThatWait() {
        assertEquals(24, write(100));
    }

    @Test
    void stalledLoopHoldsItsWritersOnlyOnceUntilItMovesAgain() {
        pauseWith(() -> ++pauses > 0);
        assertEquals(24, write(100));
        assertEquals(CallLimiter.MAX_IDLE_PAUSES, pauses);

        takeWrite();
        assertEquals(1, write(1));
        assertTrue(pauses > CallLimiter.MAX_IDLE_PAUSES);
    }

    @Test
    void memberThatHasNobodyToAskNeitherSlowsNorRefusesAWriter() {
        pauseWith(() -> ++pauses > 0);
        limiter.onNobodyConfirms();
        for (int i = 0; i < 1_000; i++) {
            limiter.enterConfirmed(1_000);
            assertEquals(1, write(1));
            takeWrite();
        }
        assertEquals(0, pauses);
    }

    @Test
    void largeConfirmedWritesWaitBeforeTheirBufferIsFull() {
        pauseWith(() -> {
            taken++;
            limiter.leaveConfirmed(1_000, true);
            return true;
        });
        for (int i = 1; i <= 100; i++) {
            limiter.enterConfirmed(1_000);
            assertTrue((i - taken) * 1_000L < budget.maxUnconfirmedBytes());
        }
    }

    @Test
    void largeWritesBesideASilentConfirmerWaitOnlyOnceAndAreAdmitted() {
        pauseWith(() -> ++pauses > 0);
        for (int i = 0; i < 20; i++) {
            limiter.enterConfirmed(10_000);
            limiter.enterConfirmed(10_000);
            limiter.leaveConfirmed(10_000, false);
        }
        assertEquals(CallLimiter.MAX_UNCONFIRMED_PAUSES, pauses);
    }

    @ParameterizedTest
    @EnumSource(names = {"WRITE", "COMMAND"})
    void largeHeapSlowsCallersEarlyAndRefusesLate(Kind kind) {
        limiter = new CallLimiter(new HeapBudget(96_000_000), () -> ++pauses > 0);
        for (int i = 0; i < 20_000; i++) {
            assertTrue(limiter.enter(kind, 0));
            if (i == 3_000) {
                assertEquals(CallLimiter.MAX_IDLE_PAUSES, pauses);
            }
        }
    }

    @Test
    void oneHugeWriteLeavesRoomForOthers() {
        assertTrue(limiter.enter(Kind.WRITE, 96_000));
        assertEquals(10, write(10));
    }

    @Test
    void fullBuffersLeaveTheCallsOnlyTheirShare() {
        budget.count(budget.freeBytes());
        assertEquals(12, write(100));
    }

    @Test
    void kindsShareOneLimit() {
        assertTrue(limiter.enter(Kind.PUBLISH, 20_000));
        assertEquals(4, write(100));
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "WRITE")
    void otherCallsAreRefusedAtOnceButNeverShutOut(Kind kind) {
        pauseWith(() -> ++pauses > 0);
        write(100);
        pauses = 0;

        assertTrue(limiter.enter(kind, 2_000));
        assertFalse(limiter.enter(kind, 2_000));
        limiter.leave(kind, 2_000);
        assertTrue(limiter.enter(kind, 2_000));
        assertEquals(0, pauses);
    }
}
