package dev.hearsay.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.wire.binary.MalformedException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Pins the bytes of a format, which members of other releases must go on reading and writing. */
public final class Formats {
    private Formats() {}

    /** Parses hexadecimal digits. Spaces are ignored, and a dot stands for the seven zeros at the start of a small number. */
    public static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex.replace(".", "00".repeat(7)).replace(" ", ""));
    }

    /** Asserts that the encoder has written these bytes. */
    public static void assertBytes(String hex, byte[] written) {
        assertEquals(HexFormat.of().formatHex(bytes(hex)), HexFormat.of().formatHex(written));
    }

    /** Returns the bytes with the fields of a later release behind them. */
    public static byte[] withTail(byte[] bytes) {
        byte[] longer = Arrays.copyOf(bytes, bytes.length + 3);
        Arrays.fill(longer, bytes.length, longer.length, (byte) 0x7F);
        return longer;
    }

    /** Returns the shorter lengths at which the decoder accepts the bytes. It refuses by returning null or by throwing. */
    public static List<Integer> acceptedCuts(byte[] bytes, Function<byte[], ?> decoder) {
        return IntStream.range(0, bytes.length)
                .filter(length -> accepts(decoder, Arrays.copyOf(bytes, length)))
                .boxed()
                .toList();
    }

    private static boolean accepts(Function<byte[], ?> decoder, byte[] bytes) {
        try {
            return decoder.apply(bytes) != null;
        } catch (MalformedException refused) {
            return false;
        }
    }
}
