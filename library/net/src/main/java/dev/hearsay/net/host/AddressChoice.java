package dev.hearsay.net.host;

import dev.hearsay.net.host.LocalAddress.Link;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The address that a node advertises if it listens on all interfaces. In order:
 *
 * <ol>
 *   <li>the one from which this machine reaches the seed, if there is a seed;
 *   <li>that of the default route, unless this leads into a tunnel and there is another;
 *   <li>without routes, a private one before a public one.
 * </ol>
 *
 * <p>It is never loopback, link-local, or on a bridge to containers, unless that bridge has the default route. On one
 * interface, an address in a network goes before a single host address, and a lasting one before a temporary one.
 *
 * @param chosen null if this machine has nothing but loopback
 * @param reason why that one, for a person; empty if there was no choice
 * @param others what it could have been as well, of the same family and on other interfaces
 */
public record AddressChoice(@Nullable LocalAddress chosen, String reason, List<LocalAddress> others) {
    private static final Comparator<LocalAddress> LASTING =
            Comparator.comparing(LocalAddress::passing).thenComparing(LocalAddress::alone);

    private static final Comparator<LocalAddress> BEST = Comparator.<LocalAddress, Boolean>comparing(
                    each -> each.link() == Link.TUNNEL)
            .thenComparing(LASTING)
            .thenComparing(each -> !each.inside());

    /** Documentation addresses (RFC 5737 and 3849). No machine has them, so only the default route leads there. */
    static final InetAddress SOMEWHERE = InetAddress.ofLiteral("192.0.2.1");

    static final InetAddress SOMEWHERE_V6 = InetAddress.ofLiteral("2001:db8::1");

    /**
     * Chooses the address.
     *
     * @param v6 whether IPv6 goes before IPv4, where no seed decides
     * @param seed where the node will join first; null if that is not known
     */
    public static AddressChoice of(
            boolean v6, @Nullable InetAddress seed, List<LocalAddress> addresses, RoutingTable routes) {
        LocalAddress first = find(routes.source(v6 ? SOMEWHERE_V6 : SOMEWHERE), addresses);
        LocalAddress second = find(routes.source(v6 ? SOMEWHERE : SOMEWHERE_V6), addresses);
        List<LocalAddress> usable = new ArrayList<>();
        for (LocalAddress each : addresses) {
            boolean inner = each.link() == Link.BRIDGE && !sameLink(each, first) && !sameLink(each, second);
            if (each.global() && !inner) {
                usable.add(each);
            }
        }
        if (seed != null && !seed.isLoopbackAddress()) {
            LocalAddress near = lasting(find(routes.source(seed), usable), usable);
            if (near != null) {
                return of(near, "from which this machine reaches the seed " + NetUtil.toAddressString(seed), usable);
            }
        }
        AddressChoice choice = of(first, family(v6, usable));
        return choice.chosen == null ? of(second, family(!v6, usable)) : choice;
    }

    /**
     * Returns the addresses of one interface that may be advertised, the best first: IPv4 before IPv6.
     *
     * @param addresses those of the interface
     */
    public static List<LocalAddress> ofOne(List<LocalAddress> addresses) {
        return addresses.stream()
                .filter(each -> each.global() || each.ip().isLoopbackAddress())
                .sorted(Comparator.comparing(LocalAddress::v6).thenComparing(LASTING))
                .toList();
    }

    /** Chooses among usable addresses of one family. {@code routed} has the default route. */
    private static AddressChoice of(@Nullable LocalAddress routed, List<LocalAddress> usable) {
        LocalAddress standing = lasting(routed, usable);
        LocalAddress best = usable.stream().min(BEST).orElse(null);
        if (standing != null && best != null && (standing.link() != Link.TUNNEL || best.link() == Link.TUNNEL)) {
            return of(standing, "which has the default route", usable);
        }
        return of(best, "the first that others may be able to reach", usable);
    }

    private static AddressChoice of(@Nullable LocalAddress chosen, String reason, List<LocalAddress> usable) {
        List<LocalAddress> others = usable.stream()
                .filter(each -> chosen != null && each.v6() == chosen.v6() && !sameLink(each, chosen))
                .toList();
        return new AddressChoice(chosen, reason, others);
    }

    /** Returns the address if it is usable and lasting, otherwise a better one on its interface. */
    private static @Nullable LocalAddress lasting(@Nullable LocalAddress found, List<LocalAddress> usable) {
        if (found == null || !usable.contains(found)) {
            return null;
        }
        LocalAddress best = family(found.v6(), usable).stream()
                .filter(each -> sameLink(each, found) && each.inside() == found.inside())
                .min(LASTING)
                .orElse(found);
        return LASTING.compare(best, found) < 0 ? best : found;
    }

    private static @Nullable LocalAddress find(@Nullable InetAddress ip, List<LocalAddress> addresses) {
        return addresses.stream()
                .filter(each -> each.ip().equals(ip))
                .findFirst()
                .orElse(null);
    }

    private static List<LocalAddress> family(boolean v6, List<LocalAddress> addresses) {
        return addresses.stream().filter(each -> each.v6() == v6).toList();
    }

    private static boolean sameLink(LocalAddress one, @Nullable LocalAddress other) {
        return other != null && one.iface().equals(other.iface());
    }
}
