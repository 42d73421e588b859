package dev.hearsay.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Config;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The small form of {@code bench/run gc-storm}: fixed seeds, virtual time. */
@Tag("slow")
class GcStormTest {
    @Test
    void a_storm_of_garbage_collection_makes_nobody_fail() {
        List<GcStorm.Result> storms = LongStream.rangeClosed(1, 5)
                .parallel()
                .mapToObj(seed -> GcStorm.run(20, Config.lan(), seed, 6))
                .toList();
        for (GcStorm.Result storm : storms) {
            assertEquals(0, storm.failures(), storms::toString);
            assertTrue(storm.pauses() > 300, storms::toString);
        }
    }
}
