package dev.hearsay.learning;

import static dev.hearsay.learning.Samples.file;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TensorsTest {
    private final Tensors tensors = Tensors.builder()
            .put("weight \"ü\"", new float[] {1, 2, 3, 4, 5, 6}, 2, 3)
            .put("scalar", new float[] {7})
            .put("empty", new float[0], 0, 4)
            .build();

    private static void assertRefused(String part, Executable call) {
        String message = assertThrows(IllegalArgumentException.class, call).getMessage();
        assertTrue(message.contains(part), message);
    }

    private static void assertRefused(String part, byte[] file) {
        assertRefused(part, () -> Tensors.read(file));
        assertRefused(part, () -> Tensors.read(new ByteArrayInputStream(file), Integer.MAX_VALUE));
    }

    @Test
    void whatIsBuiltIsReadAgain() throws IOException {
        Tensors read = Tensors.read(new ByteArrayInputStream(tensors.toBytes()), tensors.size());
        assertEquals(tensors, read);
        assertEquals(List.of("empty", "scalar", "weight \"ü\""), read.names());
        assertArrayEquals(new float[] {1, 2, 3, 4, 5, 6}, read.floats("weight \"ü\""));
        assertArrayEquals(new long[] {0, 4}, read.shape("empty"));
        assertArrayEquals(new long[0], read.shape("scalar"));
        assertEquals("F32", read.dtype("scalar"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'a':{'dtype':'F32','shape':[2],'data_offsets':[0,8]},'b':{'dtype':'F32','shape':[2],'data_offsets':[4,12]}} | 12 | tensor 'b' overlaps tensor 'a'
            {'a':{'dtype':'F32','shape':[1],'data_offsets':[4,8]}}                     | 8 | tensor 'a' follows a gap
            {'a':{'dtype':'F32','shape':[2],'data_offsets':[0,8]}}                     | 7 | tensor 'a' is cut
            {'a':{'dtype':'F32','shape':[2],'data_offsets':[0,8]}}                     | 9 | goes on after its last tensor
            {'a':{'dtype':'F32','shape':[3],'data_offsets':[0,8]}}                     | 8 | tensor 'a' is F32 [3], which does not fit
            {'a':{'dtype':'F32','shape':[2],'data_offsets':[8,0]}}                     | 8 | tensor 'a' is F32 [2], which does not fit
            {'a':{'dtype':'F31','shape':[2],'data_offsets':[0,8]}}                     | 8 | tensor 'a' has the unknown dtype 'F31'
            {'a':{'dtype':'F32','shape':[-2],'data_offsets':[0,8]}}                    | 8 | tensor 'a' has the impossible number -2
            {'a':{'dtype':'F32','shape':[99999999999999999999],'data_offsets':[0,8]}}  | 8 | tensor 'a' has the impossible number
            {'a':{'dtype':'F32','shape':[4294967296,4294967296],'data_offsets':[0,0]}} | 0 | tensor 'a' has the impossible shape
            {'a':{'dtype':'F32','shape':[2.0],'data_offsets':[0,8]}}                   | 8 | tensor 'a' needs a list
            {'a':{'dtype':'F32','shape':[2]}}                                          | 8 | tensor 'a' needs a dtype, a shape and two
            {'a\\nb':7}                                                                | 0 | tensor 'a?b' needs a dtype
            {'a\\u2028b\\u202ec':7}                                                    | 0 | tensor 'a?b?c' needs a dtype
            {'a':{'dtype':'U8','shape':[0],'data_offsets':[0,0]},'a':{'dtype':'U8','shape':[0],'data_offsets':[0,0]}} | 0 | tensor 'a' is listed twice
            []                                                                         | 0 | not a JSON object
            {}{}                                                                       | 0 | goes on after the JSON object
            {'a':                                                                      | 0 | is not JSON
            """)
    void aMalformedFileIsRefusedWithTensorAndCause(String header, int dataBytes, String message) {
        assertRefused(message, file(header, new byte[dataBytes]));
    }

    @Test
    void aFileIsRefusedWhereverItIsCut() {
        for (int length = 0; length < tensors.size(); length++) {
            assertRefused(length < 8 ? "has only" : "is cut", Arrays.copyOf(tensors.toBytes(), length));
        }
    }

    @Test
    void otherFormatsAreRecognized() {
        assertRefused("torch.save", "PK\3\4\0\0\10\10 and more".getBytes(StandardCharsets.ISO_8859_1));
        assertRefused("not a safetensors file", "{\"weights\": []}".getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aStreamAboveTheLimitIsRefusedBeforeItsDataIsRead() {
        ByteArrayInputStream in = new ByteArrayInputStream(
                file("{'big':{'dtype':'U8','shape':[5000000000],'data_offsets':[0,5000000000]}}", new byte[9]));
        String message = assertThrows(ModelTooLargeException.class, () -> Tensors.read(in, 1000))
                .getMessage();
        assertEquals("tensor 'big' ends beyond the limit of 1000 bytes: the model has 5000000081", message);
        assertEquals(9, in.available());
    }

    @Test
    void theBuilderRefusesWhatNoFileCanHold() {
        assertRefused("3 values", () -> Tensors.builder().put("w", new float[3], 2, 2));
        assertRefused("reserves", () -> Tensors.builder().put("__metadata__", new float[1]));
        assertRefused(
                "twice",
                () -> Tensors.builder()
                        .put("w", new float[1])
                        .put("w", new float[1])
                        .build());
        assertRefused("tensor 'v' is not in this model", () -> tensors.floats("v"));
    }

    @Test
    void halvesSurviveARoundTripAndMidpointsRoundToEven() {
        for (int bits = 0; bits < 0x7f80; bits++) {
            float midpoint = Halves.fromBf16((short) bits) / 2 + Halves.fromBf16((short) (bits + 1)) / 2;
            assertEquals((short) (bits | 0x8000), Halves.toBf16(-Halves.fromBf16((short) bits)));
            assertEquals(bits + bits % 2, Halves.toBf16(midpoint));
        }
        for (int bits = 0; bits < 0x7c00; bits++) {
            float midpoint = Halves.fromF16((short) bits) / 2 + Halves.fromF16((short) (bits + 1)) / 2;
            assertEquals((short) (bits | 0x8000), Halves.toF16(-Halves.fromF16((short) bits)));
            assertEquals(bits + bits % 2, Halves.toF16(midpoint));
        }
        assertTrue(Float.isNaN(Halves.fromF16(Halves.toF16(Float.NaN))));
        assertTrue(Float.isNaN(Halves.fromBf16(Halves.toBf16(Float.intBitsToFloat(0x7f800001)))));
    }
}
