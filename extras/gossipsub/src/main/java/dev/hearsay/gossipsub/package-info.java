/**
 * A peer of libp2p's GossipSub networks: gossip among strangers, who share no key, know a few neighbors, validate what
 * they pass on, and drop liars. Begin with {@link dev.hearsay.gossipsub.Peer}.
 *
 * <p><b>Public API</b>, except {@link dev.hearsay.gossipsub.DropReason}.
 */
@NullMarked
package dev.hearsay.gossipsub;

import org.jspecify.annotations.NullMarked;
