package dev.hearsay.wire.binary;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BinaryReaderTest {
    private static byte[] sample() {
        BinaryWriter out = new BinaryWriter();
        out.u8(255)
                .u16(65_535)
                .i32(-3)
                .i64(-4)
                .ordinal(Width.U16)
                .text("é".repeat(60))
                .modifiedUtf8("😀");
        out.list(Width.I32, List.of("a", ""), text -> out.text(Width.U8, text));
        out.map(Width.U8, Map.of(1, 2), (key, value) -> out.u8(key).u8(value));
        return out.optional(5, out::u8).toArray();
    }

    private static List<Object> read(byte[] bytes) {
        BinaryReader in = new BinaryReader("the sample", bytes);
        return Arrays.asList(
                in.u8(),
                in.u16(),
                in.i32(),
                in.i64(),
                in.ordinal(Width.values(), Width.U8),
                in.text(),
                in.modifiedUtf8(),
                in.list(Width.I32, () -> in.text(Width.U8)),
                in.map(Width.U8, in::u8, in::u8),
                in.optional(in::u8));
    }

    private static BinaryReader reader(String hex) {
        return new BinaryReader("the sample", HexFormat.of().parseHex(hex));
    }

    @Test
    void fieldsAreReadAsTheyWereWritten() {
        assertEquals(
                List.of(255, 65_535, -3, -4L, Width.U16, "é".repeat(60), "😀", List.of("a", ""), Map.of(1, 2), 5),
                read(sample()));
    }

    @Test
    void everyTruncationIsMalformed() {
        for (int length = 0; length < sample().length; length++) {
            byte[] cut = Arrays.copyOf(sample(), length);
            assertThrows(MalformedException.class, () -> read(cut), "length " + length);
        }
    }

    @Seeded(5_000)
    void damagedBytesCauseNoOtherFailure(RandomSeeds seeds) {
        for (long seed : seeds) {
            Random random = new Random(seed);
            byte[] bytes = sample();
            random.ints(2, 0, bytes.length).forEach(at -> bytes[at] = (byte) random.nextInt());
            try {
                read(bytes);
            } catch (RuntimeException e) {
                assertEquals(MalformedException.class, e.getClass(), "seed " + seed);
            }
        }
    }

    @Test
    void lengthIsCheckedBeforeAnythingIsAllocated() {
        assertEquals(
                "the sample is malformed: a length is 2147483647, and 1 bytes follow",
                assertThrows(
                                MalformedException.class,
                                () -> reader("7fffffff00").bytes(Width.I32))
                        .getMessage());
        assertThrows(MalformedException.class, () -> reader("ffffffff00").list(Width.I32, () -> 0));
    }

    @Test
    void listAboveItsBoundIsMalformed() {
        assertEquals(List.of(0, 0), reader("020000").list(Width.U8, 2, () -> 0));
        assertThrows(MalformedException.class, () -> reader("020000").list(Width.U8, 1, () -> 0));
    }

    @Test
    void textMustBeUtf8ButMayHaveTheReplacementCharacter() {
        assertThrows(MalformedException.class, () -> reader("0001ff").text());
        assertEquals("\uFFFD", reader("0003efbfbd").text());
    }

    @Test
    void writerRefusesALengthThatDoesNotFit() {
        assertEquals(256, new BinaryWriter().bytes(Width.U8, new byte[255]).size());
        assertThrows(IllegalArgumentException.class, () -> new BinaryWriter().bytes(Width.U8, new byte[256]));
        assertThrows(
                IllegalArgumentException.class,
                () -> new BinaryWriter().list(Width.U16, Collections.nCopies(65_536, 0), item -> {}));
    }

    @Test
    void largePayloadFollowsItsTag() {
        byte[] payload = new byte[1 << 20];
        new Random(1).nextBytes(payload);
        BinaryReader in = new BinaryReader("the sample", BinaryWriter.tagged(7, payload));
        assertEquals(7, in.u8());
        assertArrayEquals(payload, in.rest());
    }
}
