package dev.hearsay.core.state;

import dev.hearsay.core.Counters;

/**
 * What the components of one node's shared state have in common.
 *
 * @param config how the node shares state
 * @param replica who this process is among all that ever write: the owner of its entries
 * @param table the entries that the node keeps
 * @param clock where stamps come from
 * @param counters what the node counts
 */
record StateContext(StateConfig config, long replica, StateTable table, HybridClock clock, Counters counters) {}
