package dev.hearsay.gossipsub;

import java.util.List;

/** What a peer knew of a connected neighbor at one moment. Immutable. Texts are the neighbor's, and unchecked. */
public interface PeerInfo {
    /** Returns the id, which the handshake has proven. */
    PeerId id();

    /** Returns the other end of the connection. */
    Multiaddr address();

    /** Returns whether this peer dialed the neighbor. */
    boolean outbound();

    /** Returns the neighbor's software, such as {@code kubo/0.40.1}; empty until it has identified itself. */
    String agent();

    /** Returns the protocols that it accepts; empty until it has identified itself. */
    List<String> protocols();

    /** Returns the addresses on which it claims to listen. */
    List<Multiaddr> listenAddresses();

    /** Returns the topics that it subscribes to, sorted. */
    List<String> topics();

    /** Returns the topics in whose mesh this peer has it, sorted. */
    List<String> meshes();

    /** Returns its score. A stranger starts at 0; {@link Peer#explain} gives the terms. */
    double score();
}
