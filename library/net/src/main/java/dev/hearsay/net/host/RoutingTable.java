package dev.hearsay.net.host;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import org.jspecify.annotations.Nullable;

/** Tells from which of its addresses this machine would send. */
@FunctionalInterface
public interface RoutingTable {
    /** The kernel's routing table. A connected UDP socket tells what it says, and sends nothing. */
    RoutingTable OF_KERNEL = RoutingTable::ask;

    /** Returns the source address of packets to the target, or null if there is no route. */
    @Nullable InetAddress source(InetAddress target);

    private static @Nullable InetAddress ask(InetAddress target) {
        // The port does not matter, but 0 is refused.
        try (DatagramChannel socket = DatagramChannel.open().connect(new InetSocketAddress(target, 9))) {
            InetAddress source = ((InetSocketAddress) socket.getLocalAddress()).getAddress();
            return source.isAnyLocalAddress() ? null : source;
        } catch (IOException e) {
            return null;
        }
    }
}
