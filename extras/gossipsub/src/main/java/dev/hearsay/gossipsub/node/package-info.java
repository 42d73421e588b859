/**
 * Implements {@code Peer} on the router and on a {@link Host}. Sockets
 * and virtual time run this same code, so it has no clock, thread or randomness of its own. Begin with {@code PeerNode}.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.gossipsub.node;

import org.jspecify.annotations.NullMarked;
