/**
 * GossipSub 1.0 to 1.2 as a state machine without I/O.
 *
 * <p>Begin with {@link dev.hearsay.gossipsub.router.Router}, which takes the inputs and hands them to a component:
 *
 * <ul>
 *   <li>{@code Topics}: who subscribes to what
 *   <li>{@code Mesh}: which neighbors get full messages (GRAFT, PRUNE, backoff, fanout)
 *   <li>{@code Forwarding}: a message's way from arrival to delivery, and IDONTWANT
 *   <li>{@code Gossip}: repair through IHAVE and IWANT
 *   <li>{@code PeerExchange}: which addresses are offered and believed
 *   <li>{@code Scores}: what a neighbor's conduct is worth
 * </ul>
 *
 * <p>The package follows the rules of the core: it has no clock, thread, socket, logger or cryptography, and equal
 * inputs give equal outputs. It also runs in a browser.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.gossipsub.router;

import org.jspecify.annotations.NullMarked;
