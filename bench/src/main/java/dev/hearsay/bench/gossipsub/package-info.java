/** The GossipSub peer: its CPU time beside js-libp2p, and large networks in the simulator. */
@NullMarked
package dev.hearsay.bench.gossipsub;

import org.jspecify.annotations.NullMarked;
