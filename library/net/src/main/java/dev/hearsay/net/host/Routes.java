package dev.hearsay.net.host;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import org.jspecify.annotations.Nullable;

/** Which of its addresses this machine would send from. */
@FunctionalInterface
public interface Routes {
    /** The kernel's routing table. A connected UDP socket tells what it says, and sends nothing. */
    Routes OF_KERNEL = Routes::ask;

    /** The address from which packets there would come; null if there is no route. */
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
