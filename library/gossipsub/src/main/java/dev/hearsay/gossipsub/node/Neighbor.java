package dev.hearsay.gossipsub.node;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.PeerInfo;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A connected peer, and what it has said about itself. Belongs to the loop. */
final class Neighbor {
    final PeerId id;
    final Multiaddr address;
    final boolean outbound;
    final long since;

    String agent = "";
    List<String> protocols = List.of();
    List<Multiaddr> listenAddresses = List.of();

    /** Its signed addresses, once they are verified. */
    @Nullable Bytes record;

    /** Whether the router knows it. */
    boolean gossips;

    /** Whether this peer has hung up on it. */
    boolean dismissed;

    Neighbor(PeerId id, Multiaddr address, boolean outbound, long since) {
        this.id = id;
        this.address = address;
        this.outbound = outbound;
        this.since = since;
    }

    PeerInfo info(List<String> topics, List<String> meshes, double score) {
        return new Info(id, address, outbound, agent, protocols, listenAddresses, topics, meshes, score);
    }

    private record Info(
            PeerId id,
            Multiaddr address,
            boolean outbound,
            String agent,
            List<String> protocols,
            List<Multiaddr> listenAddresses,
            List<String> topics,
            List<String> meshes,
            double score)
            implements PeerInfo {}
}
