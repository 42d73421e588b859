/**
 * Runs that Hearsay must survive without loss: graceful operations, and at most one fault inside the documented limits.
 *
 * <p>{@code RandomScript} draws a {@code Script}, and {@link dev.hearsay.experiment.survivable.SurvivableRun} performs it. Each
 * process runs an {@code Application}, which reports to the {@code Ledger}. The ledger has no excuses of its own: {@code
 * Exclusion} lists the limits of the manual and the known faults, and the generator applies that list.
 */
@NullMarked
package dev.hearsay.experiment.survivable;

import org.jspecify.annotations.NullMarked;
