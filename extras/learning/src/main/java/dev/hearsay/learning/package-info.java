/**
 * Members average their models with a few random peers. There is no server, no leader and no round. Begin with
 * {@link dev.hearsay.learning.Models}.
 *
 * <pre>
 * SharedModel.start    -&gt;  Starting      waits for the Trainers, and picks the model to train
 * SharedModel.average  -&gt;  LocalModel    keeps the model as this member's offer; Facts announces it
 *                          PeerChoice    picks three members with the same Layout
 *                          Averaging     pulls their offers block by block (Transfer, Pull, Piece)
 *                          MergeRule     weights them, and clips outliers
 * SharedModel.finish   -&gt;  Finishing     waits for the Trainers, and settles who averages for all (Standing)
 * </pre>
 *
 * <p>The package uses the public API and the member's clock. It has no thread, and its random choices follow from the member's name and
 * model, so a simulation repeats exactly.
 *
 * <p><b>Public API</b>.
 */
@NullMarked
package dev.hearsay.learning;

import org.jspecify.annotations.NullMarked;
