package dev.hearsay.net;

import dev.hearsay.core.StreamMessage;
import dev.hearsay.wire.StreamDecoder;
import dev.hearsay.wire.WireException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import org.jspecify.annotations.Nullable;

/** Copies from Netty's buffers to the decoder's arrays. */
final class StreamBytes {

    private StreamBytes() {}

    /** Feeds bytes to the decoder. Returns the message once it is complete, otherwise null. */
    static @Nullable StreamMessage feed(StreamDecoder decoder, ByteBuf arrived) throws WireException {
        byte[] bytes = ByteBufUtil.getBytes(arrived);
        decoder.feed(bytes, 0, bytes.length);
        return decoder.next();
    }
}
