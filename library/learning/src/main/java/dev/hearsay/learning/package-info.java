/**
 * Members average their models with a few random peers. There is no server, no leader and no round. Begin with
 * {@link dev.hearsay.learning.Models}.
 *
 * <pre>
 * SharedModel.average  -&gt;  LocalModel    keeps the model as this member's offer; Facts announces it
 *                          PeerChoice    picks three members with the same Layout
 *                          Averaging     pulls their offers block by block (Transfer, Pull, Piece)
 *                          MergeRule     clips and weights each block
 * </pre>
 *
 * <p>The package uses only the public API. It has no clock and no thread, and its random choices follow from the member's name and
 * model, so a simulation repeats exactly.
 *
 * <p><b>Public API</b>.
 */
@NullMarked
package dev.hearsay.learning;

import org.jspecify.annotations.NullMarked;
