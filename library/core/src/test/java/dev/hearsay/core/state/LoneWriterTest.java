package dev.hearsay.core.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Counters;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.Timer;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Nobody confirms the writes of a lone member, so its unreplicated writes are exactly the entries of its table. */
class LoneWriterTest {
    private static final int KEYS = 500;

    private final SharedState state = new SharedState(
            AdmissionTest.node(new Counters()), StateConfig.DEFAULTS.with(limits -> limits.maxEntries = 100));

    private final Outbox out = new Replica.Ears() {
        @Override
        public void schedule(long delayNanos, Timer timer) {}
    };

    @Test
    void an_expired_write_gives_way_to_its_tombstone_and_is_forgotten_with_it() {
        for (int minute = 0; minute < KEYS; minute++) {
            writeAt(minute, new Write.MapPut("tokens", Bytes.of("key" + minute), Bytes.of("replaced"), 0));
            writeAt(minute, new Write.MapPut("tokens", Bytes.of("key" + minute), Bytes.of("value"), 60_000));
        }

        assertTrue(state.entries().values().stream().anyMatch(Entry::deleted));
        assertUnreplicatedWritesMatchTable();
    }

    @Test
    void a_write_that_has_lapsed_is_forgotten() {
        for (int minute = 0; minute < KEYS; minute++) {
            writeAt(minute, new Write.MapPut("tokens", Bytes.of("key" + minute), Bytes.of("value"), 60_000));
        }

        assertTrue(state.entries().size() <= 4);
        assertUnreplicatedWritesMatchTable();
    }

    @Test
    void a_deletion_is_forgotten_when_its_tombstone_is_dropped() {
        for (int minute = 0; minute < KEYS; minute++) {
            Bytes key = Bytes.of("key" + minute);
            writeAt(minute, new Write.MapPut("tokens", key, Bytes.of("value"), 0));
            writeAt(minute, new Write.MapRemove("tokens", key));
        }

        assertUnreplicatedWritesMatchTable();
    }

    private void writeAt(int minute, Write write) {
        long now = TimeUnit.MINUTES.toNanos(minute);
        state.onClock(Replica.DAY + TimeUnit.MINUTES.toMillis(minute), now);
        state.onExchangeTick(now, out);
        state.write(write, now, out);
    }

    private void assertUnreplicatedWritesMatchTable() {
        assertEquals(state.entries().size(), state.handoff().unconfirmedWrites());
        assertEquals(Set.copyOf(state.entries().values()), Set.copyOf(state.unreplicated()));
    }
}
