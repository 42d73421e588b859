package dev.hearsay.node.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.Quarantine.Quarantined;
import dev.hearsay.core.state.Quarantine.Reason;
import dev.hearsay.core.state.StateKind;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** What an operator reads when a clock is wrong: whose, what it shows, and by how much. */
class ClockLogTest {
    /** 2026-05-28T20:26:40Z. */
    private static final long WALL = 1_780_000_000_000L;

    private static final long WRITER = 0x1f;
    private static final TreeMap<EntryId, Entry> NOBODY = new TreeMap<>();

    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final Logger log = (Logger) LoggerFactory.getLogger(ClockLog.class);

    @BeforeEach
    void listen() {
        lines.start();
        log.setLevel(Level.INFO);
        log.addAppender(lines);
    }

    @AfterEach
    void stop() {
        log.detachAppender(lines);
        log.setLevel(null);
    }

    private static Entry ahead(int kind, String collection, long millis) {
        EntryId id = new EntryId(kind, collection, Bytes.EMPTY, 0);
        return Entry.of(id, HybridClock.at(WALL + millis), WRITER, 0, Bytes.EMPTY);
    }

    @Test
    void a_clock_that_is_wrong_and_right_again() {
        assertTrue(ClockLog.on(new Event.StateClockApart(3_600_000), "a", () -> WALL));
        assertTrue(ClockLog.on(new Event.StateClockApart(-90_000), "a", () -> WALL));
        assertTrue(ClockLog.on(new Event.StateClockApart(0), "a", () -> WALL));
        assertTrue(ClockLog.on(new Event.StateStampsSet(12, 3_600_000), "a", () -> WALL));
        assertFalse(ClockLog.on(new Event.LeaveCompleted(), "a", () -> WALL));
        assertEquals(
                List.of(
                        "the clock of node 'a' shows 2026-05-28T20:26:40Z, 3600 s ahead of those of most members: they refuse its writes to shared state until its clock is corrected",
                        "the clock of node 'a' shows 2026-05-28T20:26:40Z, 90 s behind those of most members: it refuses their writes to shared state until its clock is corrected",
                        "the clock of node 'a' shows 2026-05-28T20:26:40Z, in agreement with most members",
                        "the clock of node 'a' was 3600 s ahead and has been set back to 2026-05-28T20:26:40Z: 12 entries of shared state that it wrote"
                                + " meanwhile are rewritten with correct timestamps"),
                lines());
    }

    @Test
    void entries_of_the_state_store_that_have_to_wait() {
        ClockLog.waiting(List.of(), 9, "a", WALL);
        List<Entry> waiting = List.of(ahead(StateKind.MAP, "m", 90_000), ahead(StateKind.MAP, "n", 70_000));
        ClockLog.waiting(waiting, 9, "a", WALL);
        assertEquals(
                List.of(
                        "node 'a' does not use 2 of the 9 entries of its state store yet: they were written ahead of this machine's clock, which"
                                + " shows 2026-05-28T20:26:40Z, the last 90 s ahead by process 1f. They become visible when the clock catches up"),
                lines());
    }

    @Test
    void an_entry_of_another_member() {
        Quarantined far = new Quarantined(ahead(StateKind.MAP, "m", 90_000), Reason.AHEAD);
        String clock = "is stamped 90 s ahead of this node's clock, which shows 2026-05-28T20:26:40Z, by ";
        assertEquals(clock + "process 1f", ClockLog.wrong(far, NOBODY, WALL));

        // The process has said who it is.
        TreeMap<EntryId, Entry> entries = new TreeMap<>();
        for (String member : List.of("a", "b", "c")) {
            EntryId boot = EntryId.first(StateKind.FACT, member);
            entries.put(boot, Entry.of(boot, 1, member.equals("b") ? WRITER : 7, 0, Bytes.EMPTY));
        }
        assertEquals(clock + "'b'", ClockLog.wrong(far, entries, WALL));
        Quarantined fact = new Quarantined(ahead(StateKind.FACT, "c", 90_000), Reason.AHEAD);
        assertEquals(clock + "'c'", ClockLog.wrong(fact, NOBODY, WALL));
        assertEquals(
                "does not fit its checksum",
                ClockLog.wrong(new Quarantined(far.entry(), Reason.CORRUPT), NOBODY, WALL));
    }

    private List<String> lines() {
        return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }
}
