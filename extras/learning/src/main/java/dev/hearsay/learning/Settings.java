package dev.hearsay.learning;

import java.time.Duration;

/** What the {@code with} methods of {@link SharedModel} set. */
record Settings(Trust trust, boolean smooth, Duration pace) {
    static final Settings DEFAULTS = new Settings(Trust.SAMPLES, false, Duration.ZERO);
}
