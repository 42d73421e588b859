package dev.hearsay.sim.table;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.hearsay.core.Prng;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

class CompactIntsTest {
    @Property(tries = 200)
    void holds_what_an_array_holds_while_sparse_and_once_dense(
            @ForAll long seed,
            @ForAll @IntRange(min = 1, max = 5_000) int size,
            @ForAll @IntRange(max = 1_000) int writes) {
        Prng random = new Prng(seed);
        int[] plain = new int[size];
        CompactInts compact = new CompactInts();
        for (int i = 0; i < writes; i++) {
            int index = random.below(size);
            plain[index] = random.below(5) - 2;
            compact.set(index, plain[index]);
        }
        assertArrayEquals(plain, IntStream.range(0, size).map(compact::get).toArray());
    }
}
