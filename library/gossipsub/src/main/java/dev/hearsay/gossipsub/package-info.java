/** A peer of libp2p's GossipSub networks, over TCP. */
@NullMarked
package dev.hearsay.gossipsub;

import org.jspecify.annotations.NullMarked;
