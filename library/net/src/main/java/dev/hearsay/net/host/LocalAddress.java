package dev.hearsay.net.host;

import io.netty.util.NetUtil;
import java.net.Inet6Address;
import java.net.InetAddress;

/**
 * An address that this machine has.
 *
 * @param ip the address, without a zone
 * @param prefix bits of its network; all of them for an address that stands alone
 * @param iface name of the interface that has it, such as {@code eth0}
 * @param link what that interface leads to
 * @param passing whether the kernel will soon take it away: an IPv6 privacy address, or one that is deprecated
 */
public record LocalAddress(InetAddress ip, int prefix, String iface, Link link, boolean passing) {
    /** What an interface leads to. */
    public enum Link {
        /** A network that others may be in. */
        NETWORK,
        /** The other end of a tunnel, such as a VPN or a modem. */
        TUNNEL,
        /** The containers or virtual machines of this machine, which other machines cannot reach. */
        BRIDGE,
        /** This machine itself. */
        LOOPBACK
    }

    boolean v6() {
        return ip instanceof Inet6Address;
    }

    /** Returns whether other machines can use it. A link-local address works only on the same link, and with a zone. */
    boolean global() {
        return !ip.isLoopbackAddress()
                && !ip.isLinkLocalAddress()
                && !ip.isMulticastAddress()
                && !ip.isAnyLocalAddress();
    }

    /** Returns whether it is a single host address, like those that keepalived moves between machines. */
    boolean alone() {
        return prefix == ip.getAddress().length * Byte.SIZE;
    }

    /** Returns whether it is in a private range. */
    boolean inside() {
        int first = ip.getAddress()[0] & 0xFF;
        int second = ip.getAddress()[1] & 0xFF;
        return v6()
                // fc00::/7 (RFC 4193)
                ? (first & 0xFE) == 0xFC
                // 10/8, 172.16/12 and 192.168/16; and 100.64/10 of carriers (RFC 6598)
                : ip.isSiteLocalAddress() || (first == 100 && (second & 0xC0) == 64);
    }

    /** Returns the address as text. */
    public String host() {
        return NetUtil.toAddressString(ip);
    }

    /** Returns, for example, {@code 10.0.0.5 (eth0)}. */
    @Override
    public String toString() {
        return host() + " (" + iface + ")";
    }
}
