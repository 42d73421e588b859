package dev.hearsay.node.state.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.membership.OwnLineage;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** These numbers are in users' state files. */
class StoredOriginTest {
    @Test
    void theLowestBitsTellTheNumbersApart() {
        Set<Long> numbers = Set.of(-0x15L, -0x20L, 0x32L, 0x44L, 0x56L);
        StoredOrigin origin =
                new StoredOrigin(Set.of(-0x15L), new OwnLineage.Stored(List.of(-0x20L), List.of(0x30L)), 0x40, 0x50);

        assertEquals(origin, StoredOrigin.of(numbers));
        assertEquals(numbers, origin.numbers());
    }

    @Test
    void aFileOfAnEarlierReleaseHasOnlyWriters() {
        Set<Long> writers = Set.of(1L, -3L, 5L, 7L);

        assertEquals(
                new StoredOrigin(writers, new OwnLineage.Stored(List.of(), List.of()), 0, 0), StoredOrigin.of(writers));
    }
}
