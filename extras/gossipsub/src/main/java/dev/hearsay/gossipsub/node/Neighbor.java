package dev.hearsay.gossipsub.node;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.PeerInfo;
import dev.hearsay.gossipsub.router.IdFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A connected peer, and what it has said about itself. Belongs to the loop. */
final class Neighbor {
    /** js-libp2p appends its platform even to a name that the application has chosen. */
    private static final Pattern JAVASCRIPT =
            Pattern.compile("js-libp2p|helia|UserAgent=| (node|deno|bun|electron|browser|react-native)/");

    final PeerId id;
    final Multiaddr address;
    final boolean outbound;
    final long since;

    String agent = "";
    List<String> protocols = List.of();
    List<Multiaddr> listenAddresses = List.of();

    /** Its signed addresses, once they are verified. */
    @Nullable Bytes record;

    /** What discovery has dialed it as. Null if it is not discovery's to drop. */
    @Nullable Target learned;

    /** Whether it was let in, so that the application hears of it. */
    boolean admitted;

    /** Whether it has described itself, or refused to. */
    boolean identified;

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

    /** Returns the format of ids that its software has by default. */
    IdFormat likelyFormat() {
        if (JAVASCRIPT.matcher(agent).find()) {
            return IdFormat.JAVASCRIPT;
        }
        return agent.contains("rust-libp2p") ? IdFormat.RUST : IdFormat.GO;
    }

    PeerInfo info(List<String> topics, List<String> meshes, double score) {
        return new Snapshot(id, address, outbound, agent, protocols, listenAddresses, topics, meshes, score);
    }

    private record Snapshot(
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
