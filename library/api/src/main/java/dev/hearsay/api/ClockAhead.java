package dev.hearsay.api;

import java.io.IOException;
import java.time.Duration;

/**
 * Up to release 0.3, the failure of a write that other members refused because this machine's clock was ahead.
 *
 * @deprecated never thrown: members accept a write whatever their clocks show
 */
@Deprecated
public final class ClockAhead extends IOException {
    private static final long serialVersionUID = 1L;

    private final long aheadMillis;

    /** Makes an exception for a clock that is ahead by this time. */
    public ClockAhead(long aheadMillis) {
        super(
                "the write is applied here, but the other members refuse it until this machine's clock is corrected: it is "
                        + Duration.ofMillis(aheadMillis).toSeconds() + " s ahead of those of most members");
        this.aheadMillis = aheadMillis;
    }

    /** Returns how far the clock is ahead, judged by those of the last few members. */
    public Duration by() {
        return Duration.ofMillis(aheadMillis);
    }
}
