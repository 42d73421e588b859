package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.hearsay.core.Address;
import dev.hearsay.net.transport.BoundSocket;
import dev.hearsay.net.transport.PacketSocket;
import dev.hearsay.node.runtime.Endpoints;
import dev.hearsay.seeds.OneSeed;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A socket that sends to itself. The build runs this on each transport, and on Netty 4.1. */
class PacketSocketTest implements PacketSocket.Listener, OneSeed {
    private static final byte[] POISON = {-1};

    private final EventLoopGroup loops = HearsayRuntime.TRANSPORT.loops(1, new DefaultThreadFactory("test", true));
    private final EventLoop loop = loops.next();
    private final BlockingQueue<byte[]> received = new LinkedBlockingQueue<>();
    private final List<Address> refused = new CopyOnWriteArrayList<>();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private PacketSocket socket;
    private Address self;

    @BeforeEach
    void open() throws Exception {
        BoundSocket<PacketSocket> bound =
                HearsayRuntime.TRANSPORT.bindUdp(Endpoints.toSocket(Address.ipv4(127, 0, 0, 1, 0)));
        self = Address.ipv4(127, 0, 0, 1, bound.port());
        socket = loop.submit(() -> bound.channel().get()).get();
        assertNull(loop.submit(() -> socket.start(loop, this).cause()).get());
    }

    @AfterEach
    void close() throws Exception {
        assertNull(loop.submit(() -> socket.close().cause()).get());
        loops.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync();
    }

    @Test
    void packets_of_any_size_arrive_whole_and_in_order_also_beyond_one_batch() throws Exception {
        Random random = new Random(seed());
        byte[][] packets = new byte[PacketSocket.READ_BATCH + 6][];
        for (int i = 0; i < packets.length; i++) {
            packets[i] = new byte[i == 3 ? 9_000 : 2 + random.nextInt(100)];
            random.nextBytes(packets[i]);
        }
        send(packets);
        for (byte[] packet : packets) {
            assertArrayEquals(packet, received.poll(20, TimeUnit.SECONDS));
        }
        assertEquals(0, loop.submit(socket::unsentBytes).get());
    }

    @Test
    void a_packet_that_the_kernel_refuses_is_reported_and_holds_up_no_other() throws Exception {
        send(new byte[PacketSocket.MAX_DATAGRAM], new byte[] {1, 2});
        assertArrayEquals(new byte[] {1, 2}, received.poll(20, TimeUnit.SECONDS));
        assertEquals(List.of(self), refused);
    }

    @Test
    void a_listener_that_throws_hears_of_it_and_of_the_next_packet() throws Exception {
        send(POISON, new byte[] {1, 2});
        assertArrayEquals(new byte[] {1, 2}, received.poll(20, TimeUnit.SECONDS));
        assertEquals(
                List.of("poison"), failures.stream().map(Throwable::getMessage).toList());
    }

    private void send(byte[]... packets) throws Exception {
        loop.submit(() -> {
                    for (byte[] packet : packets) {
                        socket.write(packet, self);
                    }
                    socket.flush();
                })
                .sync();
    }

    @Override
    public void onPacket(byte[] packet, int length, InetSocketAddress from) {
        if (length == POISON.length) {
            throw new IllegalStateException("poison");
        }
        received.add(Arrays.copyOf(packet, length));
    }

    @Override
    public void onBatchEnd() {}

    @Override
    public void onSendFailed(Address to, Throwable cause) {
        refused.add(to);
    }

    @Override
    public void onReceiveFailed(Throwable cause) {
        failures.add(cause);
    }
}
