package dev.hearsay.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;

/**
 * Buffers for a stream's reads, whose first bytes stay unused. Netty's large buffers begin 16 bytes into a page, and the
 * kernel's at a page's start. AMD's Zen 3 copies seven times slower if the target is 1 to 31 bytes further into its page
 * than the source.
 */
@SuppressWarnings("deprecation") // Handle is deprecated, and still what newHandle returns.
final class ReadBuffers extends AdaptiveRecvByteBufAllocator {
    private static final int UNUSED_BYTES = 64;

    ReadBuffers(int maxBytes) {
        super(512, 2048, maxBytes);
    }

    @Override
    public Handle newHandle() {
        return new Shifted((ExtendedHandle) super.newHandle());
    }

    private static final class Shifted extends DelegatingHandle implements ExtendedHandle {
        private final ExtendedHandle sizes;

        Shifted(ExtendedHandle sizes) {
            super(sizes);
            this.sizes = sizes;
        }

        @Override
        public ByteBuf allocate(ByteBufAllocator allocator) {
            return allocator.ioBuffer(UNUSED_BYTES + guess()).setIndex(UNUSED_BYTES, UNUSED_BYTES);
        }

        @Override
        public boolean continueReading(UncheckedBooleanSupplier maybeMore) {
            return sizes.continueReading(maybeMore);
        }
    }
}
