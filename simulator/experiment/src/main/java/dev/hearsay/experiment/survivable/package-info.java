/**
 * Runs that Hearsay must survive without loss: graceful operations, and at most one fault inside the documented limits.
 *
 * <p>{@code RandomScript} draws a {@code Script}, and {@link dev.hearsay.experiment.survivable.SurvivableRun} performs it. Each
 * process runs an {@code Application}, which reports to the {@code Ledger}. The ledger has no excuses, because the conditions of
 * the promises are in the generator: {@code Limits} has those of the manual, and {@code OpenCase} those of known faults.
 */
@NullMarked
package dev.hearsay.experiment.survivable;

import org.jspecify.annotations.NullMarked;
