/** GossipSub peers in virtual time. */
@NullMarked
package dev.hearsay.gossipsub.sim;

import org.jspecify.annotations.NullMarked;
