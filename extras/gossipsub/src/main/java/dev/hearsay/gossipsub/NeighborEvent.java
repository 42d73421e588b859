package dev.hearsay.gossipsub;

/**
 * A neighbor has connected or disconnected. See {@link Peer#watchNeighbors}.
 *
 * @param peer its id, which the handshake has proven
 * @param address the other end of the connection
 * @param connected false if it has gone
 * @param cause why it has gone, for people; empty if it has connected
 */
public record NeighborEvent(PeerId peer, Multiaddr address, boolean connected, String cause) {}
