package dev.hearsay.net.store;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.net.store.EntryStore.Kept;
import dev.hearsay.net.store.StoreWorkload.Content;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Drops or tears what was not synced, at every point of a workload. The store must open as one of its commits left it. */
@Tag("slow")
class PowerCutTest {
    @ParameterizedTest
    @MethodSource("dev.hearsay.net.store.StoreWorkload#all")
    void syncedWritesSurviveAPowerCutAtAnyPoint(StoreWorkload workload) {
        cutAtEachPoint(workload);
    }

    @ParameterizedTest
    @ValueSource(strings = {"append", "checkpoint", "advanceLimit", "endRound", "moveToFront", "trim", "tidy"})
    void aSkippedSyncIsCaught(String method) {
        assertThrows(AssertionError.class, () -> {
            for (int seed = 0; seed < 64; seed++) {
                StoreWorkload workload = new StoreWorkload(seed, false);
                workload.skipsSync = () -> StackWalker.getInstance()
                        .walk(frames -> frames.limit(10)
                                .anyMatch(frame -> frame.getMethodName().equals(method)));
                cutAtEachPoint(workload);
            }
        });
    }

    private static void cutAtEachPoint(StoreWorkload workload) {
        Random random = new Random(workload.seed());
        workload.run(true, disk -> {
            Kept kept = ForgetfulDisk.recover(disk.afterPowerCut(random), disk.capacity);
            assertTrue(workload.sinceSynced().contains(Content.of(kept)), workload::toString);
        });
    }
}
