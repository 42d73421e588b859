package dev.hearsay.cache;

/**
 * How an instance confirms that it has nothing more to invalidate. Whoever cannot use collectors falls back on periodic
 * heartbeats, which gossip carries, and needs them from all others. The ordinal is on the wire.
 */
enum Mode {
    /** It cannot use collectors, because its cluster is a wrapper that does not forward requests. */
    NO_COLLECTORS,
    /** It reports to collectors, and writes a heartbeat only for a change. */
    QUIET,
    /** No collector answers it. */
    STRANDED,
    /** Another instance has no collectors, or is stranded. */
    ASSISTING;

    /** Returns whether it writes a heartbeat in each interval. */
    boolean periodic() {
        return this != QUIET;
    }
}
