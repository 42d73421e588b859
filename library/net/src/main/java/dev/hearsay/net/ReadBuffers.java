package dev.hearsay.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Buffers for a stream's reads, whose first bytes stay unused. Netty's large buffers begin 16 bytes into a page, and the
 * kernel's at a page's start. AMD's Zen 3 copies seven times slower if the target is 1 to 31 bytes further into its page
 * than the source.
 */
@SuppressWarnings("deprecation") // Handle is deprecated, and still what newHandle returns.
final class ReadBuffers extends AdaptiveRecvByteBufAllocator {
    static final int UNUSED_BYTES = 64;

    private @Nullable ScratchBuffer scratch;

    ReadBuffers(int maxBytes) {
        super(512, 2048, maxBytes);
    }

    /** Reads into that buffer from here on, whenever it is free. */
    ReadBuffers prefer(ScratchBuffer buffer) {
        scratch = buffer;
        return this;
    }

    @Override
    public Handle newHandle() {
        return new Shifted((ExtendedHandle) super.newHandle());
    }

    private final class Shifted extends DelegatingHandle implements ExtendedHandle {
        private final ExtendedHandle sizes;

        Shifted(ExtendedHandle sizes) {
            super(sizes);
            this.sizes = sizes;
        }

        @Override
        public ByteBuf allocate(ByteBufAllocator allocator) {
            int bytes = UNUSED_BYTES + guess();
            ByteBuf buffer = scratch == null ? allocator.ioBuffer(bytes) : scratch.take(bytes, allocator);
            int start = buffer.capacity() - guess();
            return buffer.setIndex(start, start);
        }

        @Override
        public boolean continueReading(UncheckedBooleanSupplier maybeMore) {
            return sizes.continueReading(maybeMore);
        }
    }
}
