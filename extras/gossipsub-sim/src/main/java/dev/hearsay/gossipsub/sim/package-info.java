/**
 * GossipSub routers in virtual time, among peers that misbehave.
 *
 * <p>{@link dev.hearsay.gossipsub.sim.PeerNetwork} is the network, and {@link dev.hearsay.gossipsub.sim.Observer} the way
 * to watch it. The classes named {@code ...Run} are experiments on it. A seed reproduces a run, also in a browser.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.gossipsub.sim;

import org.jspecify.annotations.NullMarked;
