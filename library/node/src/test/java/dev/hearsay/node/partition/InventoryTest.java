package dev.hearsay.node.partition;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class InventoryTest {
    private static final Inventory SAMPLE =
            new Inventory(65_536, -2, List.of(new Inventory.Item(65_535, new Lineage(3, 4), true, true)), List.of("é"));

    @Test
    void theBytesAreThoseOfTheManual() {
        byte[] bytes = HexFormat.of()
                .parseHex(
                        "00010000 fffffffffffffffe 00000001 ffff 0000000000000003 0000000000000004 03 00000001 0002 c3a9"
                                .replace(" ", ""));
        assertArrayEquals(bytes, Inventory.CODEC.encode(SAMPLE));
        assertEquals(SAMPLE, Inventory.CODEC.decode(Arrays.copyOf(bytes, bytes.length + 5)));
    }

    @Property
    void damagedBytesAreReadOrRefused(@ForAll long seed) {
        Random random = new Random(seed);
        byte[] bytes = Arrays.copyOf(Inventory.CODEC.encode(SAMPLE), 1 + random.nextInt(100));
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
        try {
            Inventory read = Inventory.CODEC.decode(bytes);
            assertEquals(read, Inventory.CODEC.decode(Inventory.CODEC.encode(read)));
        } catch (IllegalArgumentException refused) {
            assertTrue(refused.toString().contains("the inventory"));
        }
    }
}
