/**
 * GossipSub routers in virtual time, among peers that misbehave. Internal.
 *
 * <p>{@link dev.hearsay.gossipsub.sim.PeerNetwork} is the network, and {@link dev.hearsay.gossipsub.sim.Observer} the way
 * to watch it. The classes named {@code ...Run} are experiments on it. A seed reproduces a run, also in a browser.
 */
@NullMarked
package dev.hearsay.gossipsub.sim;

import org.jspecify.annotations.NullMarked;
