package dev.hearsay.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.Arrays;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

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
}
