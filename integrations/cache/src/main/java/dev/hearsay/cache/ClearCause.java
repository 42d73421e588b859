package dev.hearsay.cache;

import java.util.Locale;

/** Why an instance has dropped cached values that nobody invalidated. Later releases may add causes. */
public enum ClearCause {
    /** Another instance was unresponsive for the staleness bound. */
    SILENCE("is unresponsive"),
    /** Another instance has failed, and its last invalidations are unknown. */
    FAILURE("has failed, and its last invalidations are unknown"),
    /** Another instance has restarted, and its last invalidations are unknown. */
    RESTART("has restarted, and its last invalidations are unknown"),
    /** Another instance has left, and its last invalidations are unknown. */
    LEAVE("has left, and its last invalidations are unknown"),
    /** The keys of another instance's invalidations did not arrive in time. */
    MISSED_KEYS("has invalidated keys that did not arrive in time"),
    /** Another instance's monotonic clock has stood still. */
    CLOCK("has a clock that stood still"),
    /** This instance has not reached the other instances within the staleness bound after its start. */
    STARTUP("has not reached the other instances yet");

    private final String description;

    ClearCause(String description) {
        this.description = description;
    }

    /** Returns the lower-case name that logs and metrics use. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    String describe(String member) {
        return "member '" + member + "' " + description;
    }
}
