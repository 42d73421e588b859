package dev.hearsay.node.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpareTimeTest {
    /** The clock overflows during the leave. */
    private static final long START = Long.MAX_VALUE - 500;

    private static final int PARTITIONS = 200;

    private final SpareTime spare = new SpareTime(START, 20_000, PARTITIONS);

    @ParameterizedTest(name = "releases of {0} leave {1} for handlers")
    @CsvSource({"0, 10000", "40, 6000", "80, 2000", "99, 100", "100, 0", "500, 0"})
    void handlersGetHalfOfWhatTheReleasesDoNotNeed(long release, long expected) {
        long handling = 0;
        for (int released = 1; released <= PARTITIONS; released++) {
            spare.onReleased(release);
            if (!spare.isHalfUsed(START + released * release + handling)) {
                handling += 100;
            }
        }
        assertEquals(expected, handling);
    }

    @Test
    void oneSlowReleaseHoldsHandlersBackOnlyUntilQuickOnesFollow() {
        spare.onReleased(300);
        assertTrue(spare.isHalfUsed(START + 300));
        for (int i = 0; i < 3; i++) {
            spare.onReleased(0);
        }
        assertFalse(spare.isHalfUsed(START + 300));
    }
}
