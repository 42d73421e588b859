/**
 * The queue of future occurrences, and the clocks of machines.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.sim.time;

import org.jspecify.annotations.NullMarked;
