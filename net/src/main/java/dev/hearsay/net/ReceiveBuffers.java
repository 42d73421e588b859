package dev.hearsay.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import org.jspecify.annotations.Nullable;

/**
 * Lets the datagrams of one batch share a buffer. Each read needs room for the largest datagram, and NIO reads a whole batch before it
 * hands any on. With a buffer each, a batch takes megabytes, which Netty's pool does not keep.
 *
 * <p>For NIO only: each read must be complete before the next begins.
 */
final class ReceiveBuffers extends DefaultMaxMessagesRecvByteBufAllocator {
    private final int largest;

    /** @param largest bytes of the largest datagram */
    ReceiveBuffers(int largest) {
        this.largest = largest;
    }

    @Override
    public ExtendedHandle newHandle() {
        return new Batch();
    }

    private final class Batch extends MaxMessageHandle {
        /** Its writer index is behind the last datagram. Null between batches. */
        private @Nullable ByteBuf shared;

        @Override
        public int guess() {
            return largest;
        }

        @Override
        public ByteBuf allocate(ByteBufAllocator allocator) {
            if (shared == null || shared.writableBytes() < largest) {
                release();
                shared = allocator.ioBuffer(2 * largest);
            }
            return shared.retainedSlice(shared.writerIndex(), largest).clear();
        }

        @Override
        public void lastBytesRead(int bytes) {
            super.lastBytesRead(bytes);
            if (shared != null && bytes > 0) {
                shared.writerIndex(shared.writerIndex() + bytes);
            }
        }

        @Override
        public void readComplete() {
            release();
        }

        private void release() {
            if (shared != null) {
                shared.release();
                shared = null;
            }
        }
    }
}
