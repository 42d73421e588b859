package dev.hearsay.net.callback;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class SpinWaitTest {
    private static final long STEP = SpinWait.MAX_NANOS / 5;

    private long now;
    private final SpinWait wait = new SpinWait(() -> now);

    /** Returns how long it has waited for something that comes after this delay. */
    private long waited(long delay) {
        long began = now;
        wait.until(() -> {
            now += STEP;
            return now - began >= delay;
        });
        return now - began;
    }

    @Test
    void it_ends_with_the_condition_or_at_the_bound() {
        assertEquals(2 * STEP, waited(2 * STEP));
        assertEquals(SpinWait.MAX_NANOS, waited(Long.MAX_VALUE));
    }

    @Test
    void slow_answers_cost_next_to_nothing_and_quick_ones_are_awaited_again() {
        for (int i = 0; i < 10_000; i++) {
            waited(Long.MAX_VALUE);
        }
        assertTrue(now <= 20 * SpinWait.MAX_NANOS, now + " ns");
        for (int i = 0; i < SpinWait.MAX_SKIPS; i++) {
            waited(STEP);
        }
        assertEquals(2 * STEP, waited(2 * STEP));
    }
}
