/**
 * Hashes messages and timers for the trace.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.sim.digest;

import org.jspecify.annotations.NullMarked;
