package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import org.junit.jupiter.api.Test;

class ScratchBufferTest {
    private final ScratchBuffer scratch = new ScratchBuffer();

    private ByteBuf take(int bytes) {
        return scratch.take(bytes, UnpooledByteBufAllocator.DEFAULT);
    }

    @Test
    void releasedBufferIsReusedEmpty() {
        ByteBuf first = take(8).writeLong(1);
        first.release();
        ByteBuf second = take(ScratchBuffer.CAPACITY);
        assertSame(first, second);
        assertEquals(0, second.writerIndex());
    }

    @Test
    void bufferIsNotReusedWhileASliceHoldsIt() {
        ByteBuf first = take(8).writeLong(1);
        ByteBuf held = first.retainedSlice();
        first.release();
        ByteBuf second = take(8).writeLong(2);
        assertNotSame(first, second);
        assertEquals(1, held.readLong());
        second.release();
    }

    @Test
    void largerBufferComesFromTheAllocator() {
        ByteBuf large = take(ScratchBuffer.CAPACITY + 1);
        assertEquals(ScratchBuffer.CAPACITY + 1, large.capacity());
        large.release();
    }
}
