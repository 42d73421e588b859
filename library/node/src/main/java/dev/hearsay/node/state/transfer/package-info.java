/**
 * What moves between members besides gossip, and how far it has got: fetches, tickets and catching up.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.state.transfer;

import org.jspecify.annotations.NullMarked;
