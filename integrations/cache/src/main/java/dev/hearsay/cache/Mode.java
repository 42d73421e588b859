package dev.hearsay.cache;

/**
 * How an instance confirms that it has nothing more to invalidate. Whoever cannot use collectors falls back on periodic
 * heartbeats, which gossip carries, and needs them from all others. The ordinal is on the wire.
 */
enum Mode {
    /** It knows no collectors, as in releases before 0.5. */
    LEGACY,
    /** It reports to collectors, and writes a heartbeat only for a change. */
    QUIET,
    /** No collector answers it. */
    STRANDED,
    /** Another instance is legacy or stranded. */
    ASSISTING;

    /** Returns whether it writes a heartbeat in each interval. */
    boolean periodic() {
        return this != QUIET;
    }
}
