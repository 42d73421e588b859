package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator;
import org.junit.jupiter.api.Test;

class ReadBuffersTest {
    @Test
    @SuppressWarnings("deprecation") // Netty has no other type for it.
    void readsThatFillTheirBuffersGrowToTheBoundAndLeaveTheStartUnused() {
        RecvByteBufAllocator.Handle sizes = new ReadBuffers(256 << 10).newHandle();
        int room = 0;
        for (int read = 0; read < 5; read++) {
            ByteBuf buffer = sizes.allocate(UnpooledByteBufAllocator.DEFAULT);
            assertEquals(64, buffer.writerIndex());
            assertEquals(0, buffer.readableBytes());
            room = buffer.writableBytes();
            buffer.release();
            sizes.attemptedBytesRead(room);
            sizes.lastBytesRead(room);
        }
        assertEquals(256 << 10, room);
    }

    @Test
    @SuppressWarnings("deprecation") // Netty has no other type for it.
    void readsIntoTheScratchBufferAllocateNothingAndKeepTheirBound() {
        UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(true);
        RecvByteBufAllocator.Handle sizes =
                new ReadBuffers(256 << 10).prefer(new ScratchBuffer()).newHandle();
        for (int read = 0; read < 5; read++) {
            ByteBuf buffer = sizes.allocate(allocator);
            assertEquals(
                    0,
                    allocator.metric().usedDirectMemory() + allocator.metric().usedHeapMemory());
            assertEquals(sizes.guess(), buffer.writableBytes());
            sizes.attemptedBytesRead(buffer.writableBytes());
            sizes.lastBytesRead(buffer.writableBytes());
            buffer.release();
        }
    }
}
