/**
 * Compact member tables for large simulations, and the indexes of names and addresses.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.sim.table;

import org.jspecify.annotations.NullMarked;
