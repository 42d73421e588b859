package dev.hearsay.core.state.merge;

import dev.hearsay.core.Counters;
import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.table.StateTable;

/**
 * The parts that all components of one node's shared state use.
 *
 * @param replica identifies this process as the writer and owner of entries
 */
public record StateContext(StateConfig config, long replica, StateTable table, HybridClock clock, Counters counters) {}
