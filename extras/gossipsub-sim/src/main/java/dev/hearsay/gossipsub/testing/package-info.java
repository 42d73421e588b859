/**
 * Runs an application's GossipSub peers in virtual time, beside ready-made liars. Begin with
 * {@link dev.hearsay.gossipsub.testing.SimulatedPeers}.
 *
 * <p><b>Public API</b>.
 */
@NullMarked
package dev.hearsay.gossipsub.testing;

import org.jspecify.annotations.NullMarked;
