package dev.hearsay.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class FnvTest {
    @Property
    void a_number_of_any_size_hashes_like_its_bytes(
            @ForAll long hash, @ForAll long number, @ForAll @IntRange(min = 1, max = Long.BYTES) int bytes) {
        for (long each : new long[] {number, number & 0xFF, 0, 255, 256}) {
            byte[] all = ByteBuffer.allocate(Long.BYTES).putLong(each).array();
            Bytes lowest = Bytes.of(Arrays.copyOfRange(all, Long.BYTES - bytes, Long.BYTES));
            assertEquals(Fnv.bytes(hash, lowest), Fnv.number(hash, each, bytes));
        }
    }

    @Property
    void hashes_side_by_side_equal_single_ones(@ForAll long seed, @ForAll @Size(max = 10) List<byte[]> arrays) {
        Bytes[] bytes = arrays.stream().map(Bytes::of).toArray(Bytes[]::new);
        long[] hashes = LongStream.range(0, bytes.length).map(i -> seed + i).toArray();
        Fnv.bytes(hashes, bytes);
        for (int i = 0; i < bytes.length; i++) {
            assertEquals(Fnv.bytes(seed + i, bytes[i]), hashes[i]);
        }
    }
}
