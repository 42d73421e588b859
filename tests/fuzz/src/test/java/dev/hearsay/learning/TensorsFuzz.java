package dev.hearsay.learning;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.hearsay.fuzz.Allocation;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** safetensors: any bytes are either refused with one line, or are a model whose every value can be read and sent. */
class TensorsFuzz {
    private static final int MAX_BYTES = 1 << 16;

    static Stream<byte[]> headers() {
        return Stream.of(
                        "{'w':{'dtype':'F32','shape':[2,3],'data_offsets':[0,24]}}",
                        "{'__metadata__':{'format':'pt'},'b':{'dtype':'BF16','shape':[],'data_offsets':[4,6]},"
                                + "'h':{'dtype':'F16','shape':[2],'data_offsets':[0,4]},"
                                + "'e':{'dtype':'I64','shape':[0,7],'data_offsets':[6,6]}}",
                        "{'q':{'dtype':'F4','shape':[2],'data_offsets':[0,1],'more':[{}]}}  ")
                .map(json -> json.replace('\'', '"').getBytes(UTF_8));
    }

    /** Takes the input as a file, and as the JSON of a file whose lengths are right, because no fuzzer guesses those. */
    @MethodSource("headers")
    @FuzzTest
    void read(byte[] input) {
        Allocation.atMost(500_000 + 200L * input.length, () -> check(input));
        byte[] header = ByteBuffer.allocate(Long.BYTES + input.length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(input.length)
                .put(input)
                .array();
        Allocation.atMost(500_000 + 200L * input.length, () -> check(header));
        try {
            check(Arrays.copyOf(
                    header, (int) Math.min(MAX_BYTES, Header.parse(header).fileBytes())));
        } catch (IllegalArgumentException refused) {
            // Seen above.
        }
    }

    private static void check(byte[] file) {
        Tensors tensors = null;
        Tensors streamed = null;
        Layout layout = null;
        try {
            streamed = Tensors.read(new ByteArrayInputStream(file), MAX_BYTES);
        } catch (IllegalArgumentException refused) {
            checkMessage(refused);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        try {
            tensors = Tensors.read(file);
            layout = new Layout(tensors.header);
        } catch (IllegalArgumentException refused) {
            checkMessage(refused);
        }
        assertEquals(tensors, streamed);
        if (layout != null) {
            float[] values = layout.newBuffer();
            float[] sent = layout.newBuffer();
            byte[] message = new byte[layout.encodedBytes(0, WirePrecision.EXACT)];
            layout.read(file, 0, values);
            layout.encode(file, 0, WirePrecision.EXACT, message, 0);
            layout.decode(message, 0, 0, WirePrecision.EXACT, sent);
            assertArrayEquals(values, sent);
        }
    }

    /** A refusal by the JDK, such as of a buffer's position, would be a check that is missing. */
    private static void checkMessage(IllegalArgumentException refused) {
        assertEquals(
                Tensors.class.getPackageName(),
                refused.getStackTrace()[0].getClassName().replaceAll("\\.\\w+$", ""));
        assertFalse(refused.getMessage().contains("\n"), refused::getMessage);
    }
}
