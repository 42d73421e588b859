package dev.hearsay.net.store;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.net.store.EntryStore.Kept;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Drops or tears what was not synced, at every point of a workload. The store must open as one of its commits left it. */
@Tag("slow")
class PowerCutTest {
    @ParameterizedTest
    @MethodSource("dev.hearsay.net.store.StoreWorkload#all")
    void syncedWritesSurviveAPowerCutAtAnyPoint(StoreWorkload workload, @TempDir Path folder, @TempDir Path copies)
            throws IOException {
        Random random = new Random(workload.seed());
        workload.run(ForgetfulDisk.file(folder, "store"), () -> {
            Kept kept = StoreWorkload.recover(copies, ForgetfulDisk.afterPowerCut(random));
            assertTrue(workload.sinceSynced().contains(StoreWorkload.byId(kept)), workload::toString);
        });
        assertTrue(ForgetfulDisk.hasAll(), "a store that is closed is on the disk");
    }
}
