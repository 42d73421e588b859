package dev.hearsay.node.text;

import dev.hearsay.core.membership.IpText;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/**
 * A host and a port as people write them: {@code host}, {@code host:port}, {@code :port}, {@code [ipv6]:port} or
 * {@code ipv6}. An IPv6 address is kept in its shortest form, so {@code [FD00:0::1]:80} prints as {@code [fd00::1]:80}.
 *
 * @param host a name, or an IP address without brackets; empty if none was written
 * @param port 0 to 65535, or the caller's default
 */
public record HostPort(String host, int port) {
    /**
     * Splits a text into host and port. Looks nothing up.
     *
     * @param defaultPort the port if none is written
     * @throws IllegalArgumentException with the rule that the text breaks
     */
    public static HostPort parse(String text, int defaultPort) {
        int bracket = text.lastIndexOf(']');
        int colon = text.lastIndexOf(':');
        boolean bareIpv6 = bracket < 0 && text.indexOf(':') != colon;
        if (bareIpv6 || colon < bracket || colon < 0) {
            return new HostPort(unwrap(text), defaultPort);
        }
        return new HostPort(unwrap(text.substring(0, colon)), port(text.substring(colon + 1)));
    }

    /** Returns the IP address and port of a resolved socket address. */
    public static HostPort of(InetSocketAddress address) {
        return new HostPort(text(address.getAddress()), address.getPort());
    }

    /** Formats an IP address after RFC 5952, with its zone if it has one. */
    public static String text(InetAddress ip) {
        String javas = ip.getHostAddress();
        int zone = javas.indexOf('%');
        return IpText.text(ip.getAddress()) + (zone < 0 ? "" : javas.substring(zone));
    }

    /**
     * Returns this address if its host could be a name or an IP address, so that a URL is refused before a look-up.
     *
     * @throws IllegalArgumentException with the reason, if it could not
     */
    public HostPort requireHost() {
        if (host.isEmpty()) {
            throw new IllegalArgumentException("has no host");
        }
        int zone = host.indexOf('%');
        if (host.indexOf(':') >= 0 && IpText.parse(zone < 0 ? host : host.substring(0, zone)) == null) {
            throw new IllegalArgumentException("'" + host + "' is not an IPv6 address");
        }
        if (host.chars().anyMatch(c -> c <= ' ' || c == ',' || c == '/' || c == '[' || c == ']')) {
            throw new IllegalArgumentException("has a character that no host name has");
        }
        return this;
    }

    /**
     * Looks the host up, which may block. An empty host is loopback.
     *
     * @throws IllegalArgumentException if the name is unknown
     */
    public InetSocketAddress resolved() {
        InetSocketAddress address = new InetSocketAddress(host.isEmpty() ? "127.0.0.1" : host, port);
        if (address.isUnresolved()) {
            throw new IllegalArgumentException("the name '" + host + "' cannot be resolved");
        }
        return address;
    }

    private static String unwrap(String host) {
        if (host.startsWith("[") != host.endsWith("]")) {
            throw new IllegalArgumentException(
                    "an IPv6 address with a port is written [address]:port; write host:port");
        }
        String plain = host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
        byte[] ip = plain.indexOf(':') < 0 ? null : IpText.parse(plain);
        return ip == null ? plain : IpText.text(ip);
    }

    private static int port(String text) {
        // No regular expression: loading that engine would slow the start of every client command.
        boolean digits = !text.isEmpty() && text.length() <= 9;
        for (int i = 0; i < text.length(); i++) {
            digits &= text.charAt(i) >= '0' && text.charAt(i) <= '9';
        }
        if (!digits || Integer.parseInt(text) > 0xFFFF) {
            throw new BadPort(text);
        }
        return Integer.parseInt(text);
    }

    /** The port is no number from 0 to 65535. A caller with a narrower range words its own message. */
    public static final class BadPort extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        /** The port as it was written. */
        public final String written;

        private BadPort(String written) {
            super("the port must be a number from 0 to 65535; write host:port");
            this.written = written;
        }
    }

    /** Returns {@code host:port}, with an IPv6 address in brackets. */
    @Override
    public String toString() {
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
    }
}
