/**
 * The {@code Host} over TCP, with Netty: one event loop for each peer. {@code Sockets} listens, {@code Dial} connects, a
 * {@code PeerChannel} drives each connection's state machine, and {@code Channels} decides which connections stay.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.gossipsub.net;

import org.jspecify.annotations.NullMarked;
