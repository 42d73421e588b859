package dev.hearsay.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.hearsay.core.Bytes;
import java.nio.ByteBuffer;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** Any bytes are a frame, the beginning of one, or refused. A frame keeps its packet when it is encoded again. */
class TcpFrameFuzz {
    static Stream<byte[]> frames() {
        return Stream.of(TcpFrame.STREAM, new TcpFrame("[::]:9094", Bytes.of(new byte[300])))
                .map(TcpFrame::encode);
    }

    @MethodSource("frames")
    @FuzzTest
    void decode(byte[] bytes) throws WireException {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        if (ShortFrame.begins(in)) {
            ShortFrame brief = ShortFrame.decode(in);
            assertEquals(in.flip(), ByteBuffer.wrap(brief == null ? new byte[0] : brief.encode()));
            in.clear();
        }
        TcpFrame frame;
        try {
            frame = TcpFrame.decode(in);
        } catch (WireException refused) {
            return;
        }
        if (frame == null) {
            assertEquals(0, in.position());
            assertTrue(bytes.length < Integer.BYTES + TcpFrame.MAX_BYTES);
        } else {
            ByteBuffer again = ByteBuffer.wrap(new TcpFrame("", frame.packet()).encode());
            assertTrue(TcpFrame.begins(again));
            assertEquals(frame.packet(), TcpFrame.decode(again).packet());
        }
    }
}
