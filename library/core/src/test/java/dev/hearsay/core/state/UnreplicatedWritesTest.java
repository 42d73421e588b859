package dev.hearsay.core.state;

import static dev.hearsay.core.state.Replica.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A clock that is 600 s ahead stamps a write at 610 s, over one of 605 s. It is set back 10 s later. */
class UnreplicatedWritesTest {
    private static final long SECOND = 1_000_000_000;
    private static final EntryId ID = new EntryId(StateKind.MAP, "config", bytes("mode"), 0);

    private final Entry before = Entry.of(ID, at(605), 3, 0, bytes("before"));
    private final Entry write = Entry.of(ID, at(610), 5, 0, bytes("write"));
    private final Entry doubted = write.replacing(before);
    private final HybridClock clock = new HybridClock();
    private final UnreplicatedWrites writes = new UnreplicatedWrites(new CausalPast());

    @BeforeEach
    void setAhead() {
        clock.set(Replica.DAY + 600_000, 0);
    }

    @Test
    void a_write_that_others_may_have_accepted_keeps_its_rank() {
        writes.wrote(before, write, 10 * SECOND, clock);
        assertEquals(write.stamp(), floorIfAccepted(at(670)));
    }

    @Test
    void a_write_that_all_refused_gets_no_floor() {
        writes.wrote(before, write, 10 * SECOND, clock);
        assertEquals(0, floorIfAccepted(at(80)));
    }

    @Test
    void a_doubted_write_takes_the_rank_of_its_predecessor() {
        writes.wrote(before, doubted, 10 * SECOND, clock);
        assertEquals(before.stamp(), floorIfAccepted(at(670)));
    }

    @Test
    void a_doubted_write_of_an_earlier_process_does_too() {
        writes.left(doubted);
        assertEquals(before.stamp(), floorIfAccepted(at(670)));
    }

    @Test
    void a_doubted_write_over_another_gets_no_floor() {
        writes.wrote(before.replacing(null), doubted, 10 * SECOND, clock);
        assertEquals(0, floorIfAccepted(at(670)));
    }

    private long floorIfAccepted(long accepted) {
        clock.set(Replica.DAY + 20_000, 20 * SECOND);
        return writes.setRight(clock, at(80), accepted, HybridClock.at(60_000))
                .get(0)
                .entry()
                .floor();
    }

    private static long at(long seconds) {
        return HybridClock.at(Replica.DAY + seconds * 1000);
    }
}
