/**
 * Writes the result of a run: as JSON that can be read back, as tables for a spreadsheet, as one page for a browser,
 * and as lines for a terminal. Nothing here measures or judges; {@code run} does that.
 */
@NullMarked
package dev.hearsay.experiment.report;

import org.jspecify.annotations.NullMarked;
