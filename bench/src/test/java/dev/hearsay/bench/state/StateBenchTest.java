package dev.hearsay.bench.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.state.StateConfig;
import dev.hearsay.experiment.spread.WriteSpread;
import org.junit.jupiter.api.Test;

class StateBenchTest {
    @Test
    void every_write_is_seen_by_every_member_and_counted_once_at_each() {
        int members = 30;
        int writes = 4;
        WriteSpread.Figures figures = WriteSpread.run(members, StateConfig.DEFAULTS, 0, 1, writes);
        assertEquals(writes, figures.all.count());
        assertEquals(writes * members, figures.one.count());
        assertTrue(figures.received >= (long) writes * (members - 1), figures.received + " copies");
        assertEquals(figures.sent, figures.received, "nothing is lost");
        assertTrue(figures.all.millis(1) > 0);
    }
}
