package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator.ExtendedHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ReceiveBuffersTest {
    private static final int LARGEST = 100;

    private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(true);
    private final ExtendedHandle batch = new ReceiveBuffers(LARGEST).newHandle();

    @Test
    void datagrams_of_any_size_stay_whole_and_leave_no_memory_behind() {
        Random random = new Random(1);
        List<byte[]> sent = new ArrayList<>();
        List<ByteBuf> received = new ArrayList<>();
        for (int i = 0; i < 1000; i++) {
            byte[] datagram = new byte[random.nextInt(LARGEST + 1)];
            random.nextBytes(datagram);
            sent.add(datagram);
            received.add(read(datagram));
        }
        for (int i = 0; i < sent.size(); i++) {
            assertArrayEquals(sent.get(i), ByteBufUtil.getBytes(received.get(i)));
            received.get(i).release();
        }
        batch.readComplete();
        assertEquals(0, usedBytes());
    }

    @Test
    void small_datagrams_share_one_buffer() {
        List<ByteBuf> received = List.of(read(new byte[30]), read(new byte[30]), read(new byte[30]));
        assertEquals(2 * LARGEST, usedBytes());
        received.forEach(ByteBuf::release);
        batch.readComplete();
    }

    private ByteBuf read(byte[] datagram) {
        ByteBuf buffer = batch.allocate(allocator);
        assertEquals(LARGEST, buffer.writableBytes());
        batch.lastBytesRead(datagram.length);
        return buffer.writeBytes(datagram);
    }

    private long usedBytes() {
        return allocator.metric().usedDirectMemory() + allocator.metric().usedHeapMemory();
    }
}
