package dev.hearsay.core;

import java.time.Duration;

/** Checks settings; the exceptions name field, value and rule. */
public final class Bounds {
    private static final Duration MAX_DURATION = Duration.ofDays(3650);

    private Bounds() {}

    /** Converts a duration to nanoseconds, after checking that it is between {@code least} (0 or 1) and ten years. */
    static long nanos(String field, Duration value, long least) {
        if (value.compareTo(MAX_DURATION) > 0 || value.isNegative() || value.toNanos() < least) {
            throw new IllegalArgumentException(field + " " + value + " is out of range: must be "
                    + (least == 0 ? "0 or more" : "above 0") + " and at most 3650 days");
        }
        return value.toNanos();
    }

    /** Returns the value, after checking that it is within the inclusive bounds. */
    public static int range(String field, int value, int least, int most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(
                    field + " " + value + " is out of range: must be " + least + " to " + most);
        }
        return value;
    }

    /** Checks that the value is between 0 and 1. */
    public static void share(String field, double value) {
        if (!(value >= 0 && value <= 1)) {
            throw new IllegalArgumentException(field + " " + value + " is out of range: must be 0 to 1");
        }
    }
}
