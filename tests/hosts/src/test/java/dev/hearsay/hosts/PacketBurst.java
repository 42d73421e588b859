package dev.hearsay.hosts;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Address;
import dev.hearsay.net.transport.BoundSocket;
import dev.hearsay.net.transport.PacketSocket;
import dev.hearsay.net.transport.Transport;
import dev.hearsay.node.runtime.Endpoints;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A program that sends more at once than a socket's buffer holds, to a closed port of its own host, and prints how that goes. */
public final class PacketBurst implements PacketSocket.Listener {
    private static final int PACKET_BYTES = 1_400;

    /** Linux doubles the buffer that is asked for. */
    static final int PACKETS = 3 * Transport.SOCKET_BUFFER / PACKET_BYTES;

    private static final Address CLOSED_PORT = Address.ipv4(127, 0, 0, 1, 9);

    private final CountDownLatch lastArrived = new CountDownLatch(1);

    /** How often the loop has looked at the socket. Belongs to the loop. */
    private int looks;

    private PacketBurst() {}

    /** Takes no arguments. */
    public static void main(String[] args) throws Exception {
        Transport transport = Transport.best();
        EventLoop loop =
                transport.loops(1, new DefaultThreadFactory("burst", true)).next();
        BoundSocket<PacketSocket> bound = transport.bindUdp(Endpoints.toSocket(Address.ipv4(127, 0, 0, 1, 0)));
        PacketSocket socket = loop.submit(() -> bound.channel().get()).get();
        PacketBurst burst = new PacketBurst();
        assertNull(loop.submit(() -> socket.start(loop, burst).cause()).get());

        Address self = Address.ipv4(127, 0, 0, 1, bound.port());
        System.out.println(
                "packets wait: " + (loop.submit(() -> send(socket, self)).get() > 0));
        // A loop that still waits for room spins only once the kernel's buffer has drained.
        assertTrue(burst.lastArrived.await(Network.BOUND.toSeconds(), TimeUnit.SECONDS), "the last packet arrives");
        int before = burst.looksAfterAWait(loop);
        System.out.println("looks at the idle socket: " + (burst.looksAfterAWait(loop) - before));
    }

    /** Sends the burst, then a last packet to itself. Returns the bytes that the kernel has not taken. */
    private static long send(PacketSocket socket, Address self) {
        byte[] packet = new byte[PACKET_BYTES];
        for (int i = 0; i < PACKETS; i++) {
            socket.write(packet, CLOSED_PORT);
        }
        socket.write(packet, self);
        socket.flush();
        return socket.unsentBytes();
    }

    /** A timer makes the loop ask its selector. */
    private int looksAfterAWait(EventLoop loop) throws Exception {
        return loop.schedule(() -> looks, 10, TimeUnit.MILLISECONDS).get();
    }

    @Override
    public void onBatchEnd() {
        looks++;
    }

    @Override
    public void onPacket(byte[] packet, int length, InetSocketAddress from) {
        lastArrived.countDown();
    }

    @Override
    public void onSendFailed(Address to, Throwable cause) {
        System.out.println("not sent: " + cause);
    }

    @Override
    public void onReceiveFailed(Throwable cause) {
        System.out.println("not received: " + cause);
    }
}
