package dev.hearsay.core.state.time;

import dev.hearsay.core.state.WallTime;
import dev.hearsay.core.state.spread.Partners;
import java.util.List;

/**
 * Notices a clock that is seconds off. That is too little for the {@link PoolTime} to correct, but shifts the end of
 * every time to live. A delayed message would look like such an error, so only prompt answers count.
 */
final class ClockCheck {
    /** Synchronized clocks stay far below this error, and short times to live begin to suffer. A guess. */
    private static final long TOLERANCE_MILLIS = 5_000;

    private static final long MAX_ROUND_TRIP_NANOS = 1_000_000_000;

    private final Partners partners;
    private final long skew;
    private final ClockReadings readings = new ClockReadings();
    private boolean lastDiffered;
    private long error;

    ClockCheck(Partners partners, long skewMillis) {
        this.partners = partners;
        this.skew = skewMillis;
    }

    void onAnswer(String member, WallTime theirs, long askedAt, WallTime machine) {
        if (theirs.readAt() - askedAt <= MAX_ROUND_TRIP_NANOS) {
            readings.add(member, theirs, List.of());
            lastDiffered = differs(theirs.minus(machine));
        }
    }

    /** Forgets all readings, because the machine's clock was set. */
    void reset() {
        readings.clear();
    }

    /** Returns how many milliseconds the clock is ahead of half of the members, this one included; 0 if it is close enough. */
    long review(WallTime machine) {
        readings.removeIf(member -> partners.live(member) == null);
        long[] offsets = readings.recentOffsets(machine);
        int half = partners.count(ClockReadings.RECENT) / 2 + 1;
        long behind = offsets.length < half ? 0 : Math.max(0, offsets[offsets.length - half]);
        long ahead = offsets.length < half ? 0 : Math.max(0, -offsets[half - 1]);
        error = differs(ahead - behind) ? ahead - behind : 0;
        return error;
    }

    /** An error ends at half the tolerance, so that the warning does not flap. */
    private boolean differs(long millis) {
        return Math.abs(millis) > (error == 0 ? TOLERANCE_MILLIS : TOLERANCE_MILLIS / 2) && Math.abs(millis) <= skew;
    }

    boolean wantsReadings() {
        return lastDiffered || error != 0;
    }
}
