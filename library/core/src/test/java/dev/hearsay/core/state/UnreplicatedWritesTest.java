package dev.hearsay.core.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.merge.UnreplicatedWrites;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UnreplicatedWritesTest {
    private final UnreplicatedWrites writes = new UnreplicatedWrites();

    @Test
    void an_equal_summary_confirms_only_the_writes_before_it() {
        writes.add(at(10));
        writes.checkpoint();
        writes.add(at(20));

        writes.confirmCheckpoint();

        assertEquals(Set.of(at(20)), writes.entries());
    }

    @Test
    void a_later_write_stays_unconfirmed_although_the_clock_has_fallen() {
        writes.add(at(10));
        writes.checkpoint();
        writes.add(at(5));

        writes.confirmCheckpoint();

        assertTrue(writes.entries().contains(at(5)));
        assertEquals(4, writes.shared(10));
    }

    private static Entry at(long stamp) {
        return Entry.of(EntryId.first(StateKind.MAP, "m" + stamp), stamp, 1, 0, Bytes.EMPTY);
    }
}
