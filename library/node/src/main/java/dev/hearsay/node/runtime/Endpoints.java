package dev.hearsay.node.runtime;

import dev.hearsay.core.Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;

/** Converts between the core's addresses and the JVM's. */
public final class Endpoints {

    private Endpoints() {}

    /** Returns the JVM's form, without a look-up. An IPv4-mapped address becomes plain IPv4. */
    public static InetSocketAddress toSocket(Address address) {
        return new InetSocketAddress(toIp(address.ip()), address.port());
    }

    /** Returns the IP address of 4 or 16 bytes, without a look-up. An IPv4-mapped address becomes plain IPv4. */
    public static InetAddress toIp(byte[] bytes) {
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an address has 4 or 16 bytes", e);
        }
    }

    /** Returns the core's form: 4 bytes for IPv4, also when it arrived at an IPv6 socket. */
    public static Address toAddress(InetSocketAddress socket) {
        return Address.of(socket.getAddress().getAddress(), socket.getPort());
    }

    /** Returns {@code 10.0.0.1:7946} or {@code [fe80:...]:7946}. */
    public static String text(InetAddress ip, int port) {
        return Address.of(ip.getAddress(), port).toString();
    }
}
