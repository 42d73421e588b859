package dev.hearsay.core.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class OtherClocksTest {
    private static final long HOUR_MILLIS = 3_600_000;
    private static final long HOUR_NANOS = HOUR_MILLIS * 1_000_000;
    private static final long SKEW_MILLIS = StateConfig.DEFAULTS.skewNanos() / 1_000_000;

    private final OtherClocks clocks = new Replica(1, 0).clocks;

    @Test
    void a_silent_members_clock_runs_on() {
        clocks.hear("b", Replica.DAY, 0);
        clocks.extrapolate(HOUR_NANOS);

        assertEquals(HybridClock.at(Replica.DAY + HOUR_MILLIS + SKEW_MILLIS), clocks.accepted());
    }

    @Test
    void a_member_may_hold_stamps_from_before_its_clock_was_set_back() {
        clocks.hear("b", Replica.DAY + 5 * HOUR_MILLIS, 0);
        clocks.hear("b", Replica.DAY + HOUR_MILLIS, HOUR_NANOS);
        clocks.extrapolate(HOUR_NANOS);

        assertEquals(HybridClock.at(Replica.DAY + 5 * HOUR_MILLIS + SKEW_MILLIS), clocks.accepted());
    }
}
