package dev.hearsay.gossipsub.node;

import dev.hearsay.core.membership.AllowList;
import dev.hearsay.gossipsub.Multiaddr;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How many peers may share an IPv4 address or an IPv6 /64.
 *
 * @param maxConnections the most inbound connections from one address that is not exempt
 * @param exempt networks beside loopback in which any number may, without a penalty; null for the private ones
 */
public record AddressLimits(int maxConnections, @Nullable AllowList exempt) {
    public static final AddressLimits DEFAULTS = new AddressLimits(16, null);

    /** Narrower than {@link Multiaddr#isPrivate}: anybody can connect from 6to4 and Teredo addresses. */
    private static final AllowList PRIVATE =
            AllowList.of(List.of("10.0.0.0/8", "100.64.0.0/10", "172.16.0.0/12", "192.168.0.0/16", "fc00::/7"));

    /** Returns whether a further connection is one too many, given the network of each inbound one. */
    public boolean isCrowded(Multiaddr remote, Stream<String> networks) {
        return !isExempt(remote) && networks.filter(remote.network()::equals).count() >= maxConnections;
    }

    boolean isExempt(Multiaddr remote) {
        return remote.isLoopback() || (exempt == null ? PRIVATE : exempt).contains(DialRule.ip(remote));
    }
}
