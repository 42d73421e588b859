package dev.hearsay.net;

import dev.hearsay.core.Address;
import dev.hearsay.net.host.AddressChoice;
import dev.hearsay.net.host.Interfaces;
import dev.hearsay.net.host.LocalAddress;
import dev.hearsay.net.host.RoutingTable;
import io.netty.util.NetUtil;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Chooses the address that a node advertises if the user has not set one. */
final class OwnAddress {
    private static final Logger log = LoggerFactory.getLogger(OwnAddress.class);

    private OwnAddress() {}

    /** Returns the address for a starting node: the bound one, or for a wildcard the machine's best, or else loopback. */
    static InetAddress of(NodeSettings settings, InetAddress bound) {
        if (!bound.isAnyLocalAddress()) {
            return bound;
        }
        InetAddress found = find(settings, bound, null);
        if (found != null) {
            return found;
        }
        log.info("member '{}' announces loopback until this machine has another address", settings.name);
        return bound instanceof Inet6Address ? NetUtil.LOCALHOST6 : NetUtil.LOCALHOST4;
    }

    /**
     * Returns the machine's best address, preferably in an allowed network, or null if it has only loopback. Logs the
     * choice if there were others.
     *
     * @param wildcard what the node is bound to: its family goes first
     * @param seed where the node joins; null if that is not known
     */
    static @Nullable InetAddress find(NodeSettings settings, InetAddress wildcard, @Nullable InetAddress seed) {
        boolean v6 = wildcard instanceof Inet6Address;
        List<LocalAddress> all = Interfaces.addresses();
        List<LocalAddress> allowed = all.stream()
                .filter(each -> settings.rules.reaches(Address.of(each.ip().getAddress(), 0)))
                .toList();
        AddressChoice choice = AddressChoice.of(v6, seed, allowed, RoutingTable.OF_KERNEL);
        if (choice.chosen() == null) {
            choice = AddressChoice.of(v6, seed, all, RoutingTable.OF_KERNEL);
        }
        LocalAddress chosen = choice.chosen();
        if (chosen != null && !choice.others().isEmpty()) {
            log.info(
                    "member '{}' announces {}, {}; this machine also has {}. If others must use one of those, advertise it",
                    settings.name,
                    chosen,
                    choice.reason(),
                    choice.others().stream().map(LocalAddress::toString).collect(Collectors.joining(", ")));
        }
        return chosen == null ? null : chosen.ip();
    }
}
