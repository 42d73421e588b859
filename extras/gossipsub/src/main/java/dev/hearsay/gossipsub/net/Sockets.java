package dev.hearsay.gossipsub.net;

import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerException;
import java.io.IOException;
import java.net.BindException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnknownHostException;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The listening sockets of a peer.
 *
 * @param channels bound, and not yet accepting
 * @param addresses where they can be dialled: public addresses first, loopback last
 */
record Sockets(List<ServerSocketChannel> channels, List<Multiaddr> addresses) {
    private static final int BACKLOG = 512;

    /** Binds all of the addresses, or none. Blocks while it looks names up. */
    static Sockets bind(List<Multiaddr> listen) {
        Sockets sockets = new Sockets(new ArrayList<>(), new ArrayList<>());
        for (Multiaddr address : listen) {
            try {
                sockets.add(address.withoutPeerId(), listen);
            } catch (IOException | UnsupportedOperationException e) {
                sockets.close();
                throw new PeerException(
                        "cannot listen on " + address + ": " + describe(e) + advice(e, address), e, false, true);
            }
        }
        sockets.addresses.sort(Comparator.comparing(Multiaddr::isPrivate).thenComparing(Multiaddr::isLoopback));
        return sockets;
    }

    /** Returns the IP addresses that the address stands for. Blocks while it looks a name up. */
    static List<InetAddress> resolve(Multiaddr address) throws UnknownHostException {
        boolean only4 = address.toString().startsWith("/dns4/");
        boolean only6 = address.toString().startsWith("/dns6/");
        List<InetAddress> found = Stream.of(InetAddress.getAllByName(address.host()))
                .filter(ip -> ip instanceof Inet4Address ? !only6 : !only4)
                .toList();
        if (found.isEmpty()) {
            throw new UnknownHostException(address.host());
        }
        return found;
    }

    /** Returns a socket's failure in a few words. */
    static String describe(Throwable failure) {
        if (failure instanceof UnknownHostException) {
            return "the name does not resolve";
        }
        // Netty wraps the system's error to append the address, which the caller names anyway.
        Throwable cause = failure.getCause() instanceof SocketException inner ? inner : failure;
        String text = cause.getMessage();
        return text == null || text.isEmpty()
                ? "the connection was closed"
                : text.substring(0, 1).toLowerCase(Locale.ROOT) + text.substring(1);
    }

    private static String advice(Exception e, Multiaddr address) {
        if (!(e instanceof BindException)) {
            return "";
        }
        return hasFreePort(address)
                ? ". Choose another port, or 0 for any free one"
                : ". Use one of this machine's addresses, or 0.0.0.0 for all of them";
    }

    /** A wrong address and a taken port give the same exception, with a message that the system translates. */
    private static boolean hasFreePort(Multiaddr address) {
        try (ServerSocketChannel trial = ServerSocketChannel.open()) {
            trial.bind(new InetSocketAddress(resolve(address).get(0), 0));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private void add(Multiaddr address, List<Multiaddr> all) throws IOException {
        InetAddress ip = resolve(address).get(0);
        boolean ip4 = ip instanceof Inet4Address;
        int port = address.port();
        // Java's socket on :: takes IPv4 too, so it cannot share its port with one on 0.0.0.0.
        boolean covered = ip4
                && address.isWildcard()
                && port != 0
                && all.stream().anyMatch(other -> other.host().equals("::") && other.port() == address.port());
        if (!covered) {
            ServerSocketChannel channel =
                    ServerSocketChannel.open(ip4 ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6);
            channels.add(channel);
            port = channel.bind(new InetSocketAddress(ip, port), BACKLOG)
                    .socket()
                    .getLocalPort();
        }
        for (InetAddress local : address.isWildcard() ? localAddresses(ip4) : List.of(ip)) {
            addresses.add(Multiaddr.of(new InetSocketAddress(local, port)));
        }
    }

    private static List<InetAddress> localAddresses(boolean ip4) throws SocketException {
        List<InetAddress> found = new ArrayList<>();
        for (NetworkInterface device : NetworkInterface.networkInterfaces().toList()) {
            if (device.isUp()) {
                device.inetAddresses()
                        .filter(ip -> (ip instanceof Inet4Address) == ip4 && !ip.isLinkLocalAddress())
                        .forEach(found::add);
            }
        }
        return found;
    }

    void close() {
        for (ServerSocketChannel channel : channels) {
            try {
                channel.close();
            } catch (IOException ignored) {
                // Nothing was written to it, and nothing more can be done.
            }
        }
    }
}
