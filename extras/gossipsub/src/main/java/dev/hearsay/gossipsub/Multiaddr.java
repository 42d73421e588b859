package dev.hearsay.gossipsub;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.membership.IpText;
import dev.hearsay.gossipsub.wire.Buffer;
import dev.hearsay.gossipsub.wire.IpAddresses;
import dev.hearsay.gossipsub.wire.WireException;
import dev.hearsay.node.text.ControlCharacters;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A TCP address in libp2p's notation, such as {@code /ip4/192.0.2.1/tcp/4001} or
 * {@code /dns/seed.example.org/tcp/4001/p2p/12D3KooW...}. The last part is optional, and names the peer that must answer
 * there. Immutable. No method looks a name up.
 */
public final class Multiaddr {
    private static final int TCP = 6;
    private static final int P2P = 421;
    private static final Pattern NAME = Pattern.compile("[a-z0-9_][a-z0-9_.-]{0,253}");
    private static final Pattern HOST_AND_PORT = Pattern.compile("\\[?([^/\\[\\]]+)]?:(\\d+)");

    /** The first part, with its multicodec number and the length of its address; 0 for a name. */
    private enum Kind {
        IP4(4, 4),
        IP6(41, 16),
        DNS(53, 0),
        DNS4(54, 0),
        DNS6(55, 0);

        final int code;
        final int length;
        final String text = name().toLowerCase(Locale.ROOT);

        Kind(int code, int length) {
            this.code = code;
            this.length = length;
        }
    }

    private final Kind kind;
    /** An IP address, or a name in ASCII. */
    private final Bytes host;

    private final int port;
    private final @Nullable PeerId peerId;

    private Multiaddr(Kind kind, Bytes host, int port, @Nullable PeerId peerId) {
        if (port < 0 || port > 65_535) {
            throw new IllegalArgumentException("the port must be from 0 to 65535, not " + port);
        }
        if (kind.length == 0 && !NAME.matcher(host.text()).matches()) {
            throw new IllegalArgumentException("\"" + host + "\" is not a host name");
        }
        // An IPv4 address in IPv6 notation is the same host, and must count as it in every limit.
        byte[] ip = kind == Kind.IP6 ? IpAddresses.unmapped(host.toArray()) : null;
        this.kind = ip != null && ip.length == 4 ? Kind.IP4 : kind;
        this.host = ip != null ? Bytes.adopt(ip) : host;
        this.port = port;
        this.peerId = peerId;
    }

    /**
     * Reads the text form.
     *
     * @throws IllegalArgumentException if it is malformed or names another transport; the message says what to write
     */
    public static Multiaddr parse(String text) {
        String address = requireNonNull(text, "text is null").strip();
        try {
            return parse(address.split("/"));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    ControlCharacters.escapeToAscii("\"" + address + "\" is not a usable address: " + e.getMessage()),
                    e);
        }
    }

    private static Multiaddr parse(String[] parts) {
        if (parts.length < 3 || !parts[0].isEmpty()) {
            throw new IllegalArgumentException(
                    "write it as " + example(parts.length == 0 ? "" : parts[parts.length - 1]));
        }
        Kind kind = kind(parts[1]);
        byte[] host = kind.length == 0 ? parts[2].toLowerCase(Locale.ROOT).getBytes(US_ASCII) : IpText.parse(parts[2]);
        if (host == null || (kind.length != 0 && host.length != kind.length)) {
            throw new IllegalArgumentException("\"" + parts[2] + "\" is not an " + (kind == Kind.IP4 ? "IPv4" : "IPv6")
                    + " address. Begin with /ip4/, /ip6/ or, for a name, /dns/");
        }
        if (parts.length < 5 || !parts[3].equalsIgnoreCase("tcp")) {
            throw new IllegalArgumentException("only TCP is supported, so /tcp/PORT must follow the host");
        }
        if (!parts[4].matches("\\d{1,9}")) {
            throw new IllegalArgumentException("the port must be from 0 to 65535, not \"" + parts[4] + "\"");
        }
        // "ipfs" is the older spelling of "p2p".
        if (parts.length > 5 && (parts.length != 7 || !parts[5].matches("(?i)p2p|ipfs"))) {
            throw new IllegalArgumentException(
                    "only /p2p/PEER_ID may follow the port. WebSocket, TLS and relays are not supported");
        }
        PeerId peerId = parts.length == 7 ? PeerId.parse(parts[6]) : null;
        return new Multiaddr(kind, Bytes.adopt(host), Integer.parseInt(parts[4]), peerId);
    }

    private static Kind kind(String text) {
        for (Kind kind : Kind.values()) {
            if (kind.text.equalsIgnoreCase(text)) {
                return kind;
            }
        }
        if (text.equalsIgnoreCase("dnsaddr")) {
            throw new IllegalArgumentException("a /dnsaddr stands for several peers, so it can only be a seed");
        }
        throw new IllegalArgumentException("it must begin with /ip4, /ip6, /dns, /dns4 or /dns6, not /" + text);
    }

    /** Translates {@code host:port}, which is what people write first. */
    private static String example(String text) {
        Matcher given = HOST_AND_PORT.matcher(text);
        if (!given.matches()) {
            return "/ip4/192.0.2.1/tcp/4001 or /dns/seed.example.org/tcp/4001";
        }
        byte[] ip = IpText.parse(given.group(1));
        return (ip == null ? "/dns/" : ip.length == 4 ? "/ip4/" : "/ip6/") + given.group(1) + "/tcp/" + given.group(2);
    }

    /**
     * Returns the address of a socket.
     *
     * @throws IllegalArgumentException if it is unresolved
     */
    public static Multiaddr of(InetSocketAddress address) {
        if (address.isUnresolved()) {
            throw new IllegalArgumentException(address + " is unresolved");
        }
        byte[] ip = address.getAddress().getAddress();
        return new Multiaddr(ip.length == 4 ? Kind.IP4 : Kind.IP6, Bytes.adopt(ip), address.getPort(), null);
    }

    /** Reads the binary form. Returns nothing if it is malformed or names another transport. */
    public static Optional<Multiaddr> fromBytes(Bytes bytes) {
        Buffer in = Buffer.wrap(bytes.toArray());
        try {
            long code = in.readVarint();
            for (Kind kind : Kind.values()) {
                if (kind.code == code) {
                    return read(kind, in);
                }
            }
            return Optional.empty();
        } catch (WireException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Optional<Multiaddr> read(Kind kind, Buffer in) throws WireException {
        byte[] host = kind.length == 0 ? in.readFrame(in.size()) : in.take(Math.min(kind.length, in.size()));
        if (host == null || in.readVarint() != TCP || in.size() < 2) {
            return Optional.empty();
        }
        Multiaddr address = new Multiaddr(kind, Bytes.adopt(host), in.readShort(), null);
        if (in.isEmpty()) {
            return Optional.of(address);
        }
        byte[] id = in.readVarint() == P2P ? in.readFrame(in.size()) : null;
        return id == null || !in.isEmpty()
                ? Optional.empty()
                : Optional.of(address.withPeerId(PeerId.fromBytes(Bytes.adopt(id))));
    }

    /** Returns the binary form. */
    public Bytes bytes() {
        Buffer out = new Buffer();
        out.writeVarint(kind.code);
        if (isName()) {
            out.writeVarint(host.length());
        }
        out.write(host);
        out.writeVarint(TCP);
        out.writeShort(port);
        if (peerId != null) {
            out.writeVarint(P2P);
            out.writeFrame(peerId.bytes().toArray());
        }
        return Bytes.adopt(out.take(out.size()));
    }

    /** Returns the IP address or the name, as text. */
    public String host() {
        return isName() ? host.text() : IpText.text(host.toArray());
    }

    /** Returns the TCP port. In an address to listen on, 0 lets the system choose. */
    public int port() {
        return port;
    }

    /** Returns the peer that must answer at this address, if the address names one. */
    public Optional<PeerId> peerId() {
        return Optional.ofNullable(peerId);
    }

    /** Returns this address with that peer as its last part. */
    public Multiaddr withPeerId(PeerId id) {
        return new Multiaddr(kind, host, port, requireNonNull(id, "id is null"));
    }

    /** Returns this address without its {@code /p2p} part. */
    public Multiaddr withoutPeerId() {
        return peerId == null ? this : new Multiaddr(kind, host, port, null);
    }

    /** Returns this address with another port, 0 to 65535. */
    public Multiaddr withPort(int other) {
        return new Multiaddr(kind, host, other, peerId);
    }

    /** Returns whether the host is a name. It may resolve to any address, also to a private one. */
    public boolean isName() {
        return kind.length == 0;
    }

    /** Returns whether the host is {@code 0.0.0.0} or {@code ::}, which stand for all local addresses. */
    public boolean isWildcard() {
        return !isName() && IpAddresses.isWildcard(host.toArray());
    }

    /** Returns whether the host is a loopback address. False for a name. */
    public boolean isLoopback() {
        return !isName() && IpAddresses.isLoopback(host.toArray());
    }

    /** Returns whether the host is an IP address outside the public internet, loopback included. False for a name. */
    public boolean isPrivate() {
        return !isName() && !IpAddresses.isPublic(host.toArray());
    }

    /** Returns whether a peer can be at this address: it has a port, and is no wildcard, multicast or link-local one. */
    public boolean isDialable() {
        return port != 0 && (isName() || IpAddresses.isDialable(host.toArray()));
    }

    /** Returns what one party usually controls: the name, the IPv4 address, or the IPv6 address's first 64 bits. */
    public String network() {
        return isName() ? host() : IpAddresses.network(host.toArray());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Multiaddr that
                && kind == that.kind
                && host.equals(that.host)
                && port == that.port
                && Objects.equals(peerId, that.peerId);
    }

    @Override
    public int hashCode() {
        return Objects.hash(kind.code, host, port, peerId);
    }

    /** Returns the text form, which {@link #parse} reads. */
    @Override
    public String toString() {
        return "/" + kind.text + "/" + host() + "/tcp/" + port + (peerId == null ? "" : "/p2p/" + peerId);
    }
}
