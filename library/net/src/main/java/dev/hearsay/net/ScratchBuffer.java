package dev.hearsay.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The buffer through which the links of one loop read and write. A read or a write almost always releases its buffer before the
 * next one begins, so one buffer saves the work of a pool. An allocator steps in while a full socket holds this one. On the loop.
 */
final class ScratchBuffer {
    /** Room for a link's round and its last record. Large reads end here, so they begin {@link ReadBuffers 64 bytes into a page}. */
    static final int CAPACITY = (384 << 10) + ReadBuffers.UNUSED_BYTES;

    /** Made on first use. This class keeps one reference, and the garbage collector frees the memory. */
    private @Nullable ByteBuf buffer;

    /** Returns an empty direct buffer with at least that capacity, which the caller or its channel releases. */
    ByteBuf take(int bytes, ByteBufAllocator fallback) {
        if (buffer == null) {
            buffer = Unpooled.wrappedBuffer(ByteBuffer.allocateDirect(CAPACITY));
        }
        return bytes <= CAPACITY && buffer.refCnt() == 1 ? buffer.clear().retain() : fallback.ioBuffer(bytes);
    }
}
