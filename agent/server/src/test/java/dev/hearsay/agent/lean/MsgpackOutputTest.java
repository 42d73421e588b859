package dev.hearsay.agent.lean;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.msgpack.core.MessageBufferPacker;
import org.msgpack.core.MessagePack;

class MsgpackOutputTest {
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final MsgpackOutput ours = new MsgpackOutput(written);
    private final MessageBufferPacker library = MessagePack.newDefaultBufferPacker();

    @Test
    void numbers_around_each_power_of_two_are_written_as_by_the_library() throws IOException {
        for (long power = 1; power != 0; power <<= 1) {
            for (long number : List.of(power - 1, power, -power, -power - 1)) {
                ours.packLong(number);
                ours.packDouble(number / 3.0);
                library.packLong(number).packDouble(number / 3.0);
            }
        }
        ours.flush();
        assertArrayEquals(library.toByteArray(), written.toByteArray());
    }

    @Test
    void lengths_at_the_edge_of_each_format_are_written_as_by_the_library() throws IOException {
        for (int length : List.of(0, 15, 16, 31, 32, 255, 256, 65_535, 65_536)) {
            for (String letter : List.of("a", "é", "\uD800")) {
                ours.packString(letter.repeat(length));
                library.packString(letter.repeat(length));
            }
            ours.packArrayHeader(length);
            ours.packMapHeader(length);
            ours.packBinary(new byte[length]);
            library.packArrayHeader(length)
                    .packMapHeader(length)
                    .packBinaryHeader(length)
                    .writePayload(new byte[length]);
        }
        ours.flush();
        assertArrayEquals(library.toByteArray(), written.toByteArray());
    }
}
