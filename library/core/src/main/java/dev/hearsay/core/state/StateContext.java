package dev.hearsay.core.state;

import dev.hearsay.core.Counters;

/**
 * The parts that all components of one node's shared state use.
 *
 * @param replica identifies this process as the writer and owner of entries
 */
record StateContext(StateConfig config, long replica, StateTable table, HybridClock clock, Counters counters) {
    /** Returns the {@linkplain Entry#origin origin} of the stamps that the clock issues at present. */
    long origin() {
        return replica + clock.restarts();
    }
}
