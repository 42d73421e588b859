package dev.hearsay.api;

import java.io.IOException;
import java.time.Duration;

/**
 * A write has taken place here, but the other members refuse it until this machine's clock is right: it is too far
 * ahead of theirs. They get the write as soon as the clock has been set. Do not repeat it: that changes nothing in a
 * map, and counts twice in a counter.
 */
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
