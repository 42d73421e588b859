package dev.hearsay.gossipsub.node;

import dev.hearsay.gossipsub.Identity;
import dev.hearsay.gossipsub.Multiaddr;
import java.util.List;

/**
 * What a {@link Host} is opened with.
 *
 * @param identity proves this peer's id, and signs its peer record
 * @param listen where to accept connections; none for a peer that only dials
 * @param announce what to tell others instead of the bound addresses; may be empty
 * @param mplex whether to offer and accept mplex after yamux
 * @param maxMessageBytes the most bytes in an encoded message, a request or a response
 * @param maxConnections the most connections, both directions together
 * @param perAddress how many peers may share an address
 * @param agent the name of this software, for identify
 */
public record HostSettings(
        Identity identity,
        List<Multiaddr> listen,
        List<Multiaddr> announce,
        boolean mplex,
        int maxMessageBytes,
        int maxConnections,
        AddressLimits perAddress,
        String agent) {

    /** A fifth of the connections is kept for those that we dial, so that strangers cannot surround us. */
    public boolean hasInboundRoom(int connections, long inbound) {
        return connections < maxConnections && inbound < maxConnections - maxConnections / 5;
    }
}
