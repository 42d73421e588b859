package dev.hearsay.net.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.net.store.EntryStore.Kept;
import dev.hearsay.net.store.StoreWorkload.Content;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens the file that {@code kill -9} would leave, at every point of a workload. */
@Tag("slow")
@Tag("landing")
class KillPointsTest {
    @ParameterizedTest
    @MethodSource("dev.hearsay.net.store.StoreWorkload#all")
    void acknowledgedWritesSurviveAKillAtAnyPoint(StoreWorkload workload) {
        workload.run(false, disk -> {
            Kept kept = ForgetfulDisk.recover(disk.afterKill(), disk.capacity);
            assertTrue(workload.sinceAcknowledged().contains(Content.of(kept)), workload::toString);
            assertEquals(0, kept.damaged(), workload::toString);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
    void theWorkloadCompacts(int seed) {
        Set<Boolean> compacted = new HashSet<>();
        new StoreWorkload(seed, false).run(false, disk -> compacted.add(StoreWorkload.isCompacted(disk)));
        assertTrue(compacted.contains(true));
    }

    /** The kill falls between the last record of a round and the header that ends the round. */
    @Test
    void aResumedCompactionNeedsNoMoreRoomThanItHad() {
        new StoreWorkload(148, true).run(false, disk -> {});
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void theNearlyFullDiskRefusesSomeWrites(int seed) {
        StoreWorkload workload = new StoreWorkload(seed, true);
        workload.run(false, disk -> {});
        assertTrue(workload.refused() > 0 && workload.refused() < 60, workload.refused() + " were refused");
    }
}
