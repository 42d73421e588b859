/**
 * Implements {@code Peer} on the router and on a {@link Host}. Sockets
 * and virtual time run this same code, so it has no clock, thread or randomness of its own. Internal. Begin with
 * {@code PeerNode}.
 */
@NullMarked
package dev.hearsay.gossipsub.node;

import org.jspecify.annotations.NullMarked;
