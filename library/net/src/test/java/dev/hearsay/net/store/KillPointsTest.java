package dev.hearsay.net.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.net.store.EntryStore.Kept;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Opens the file that {@code kill -9} would leave, at every point of a workload. */
class KillPointsTest {
    @ParameterizedTest
    @MethodSource("dev.hearsay.net.store.StoreWorkload#all")
    void acknowledgedWritesSurviveAKillAtAnyPoint(StoreWorkload workload, @TempDir Path folder, @TempDir Path copies)
            throws IOException {
        workload.run(ForgetfulDisk.file(folder, "store"), () -> {
            Kept kept = StoreWorkload.recover(copies, ForgetfulDisk.afterKill());
            assertTrue(workload.sinceAcknowledged().contains(StoreWorkload.byId(kept)), workload::toString);
            assertEquals(0, kept.damaged(), workload::toString);
        });
    }
}
