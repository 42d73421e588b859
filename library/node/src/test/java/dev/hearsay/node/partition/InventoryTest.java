package dev.hearsay.node.partition;

import static dev.hearsay.node.Formats.acceptedCuts;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Address;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class InventoryTest {
    private static final InventoryCodec CODEC = new InventoryCodec(0);
    private static final String HEAD =
            "00010000 fffffffffffffffe 00000001 ffff 0000000000000003 0000000000000004 03 00000001 0002 c3a9";
    private static final Inventory SAMPLE = sample(List.of(new CopyLineage(5, 6)), 9);

    private static final Inventory LATEST = sample(List.of(), 9)
            .withAllowance(256)
            .withHolders(List.of(new Inventory.Holder("b", Address.ipv4(10, 0, 0, 1, 80), 10)))
            .withDigest(new MemberDigest(List.of(7, -1)));

    /** Its state is 7 ms old. */
    private static Inventory sample(List<CopyLineage> settled, long unmoved) {
        CopyHistory history = new CopyHistory(new CopyLineage(3, 4), -7_000_000, settled);
        return new Inventory(
                65_536,
                -2,
                List.of(new Inventory.Item(65_535, history, true, false, true)),
                List.of("é"),
                "a",
                List.of(),
                unmoved,
                0,
                Inventory.WHOLE,
                List.of(),
                MemberDigest.NONE);
    }

    private static void assertBytes(String hex, Inventory inventory) {
        byte[] bytes = HexFormat.of().parseHex(hex.replace(" ", ""));
        assertArrayEquals(bytes, CODEC.encode(inventory));
        assertEquals(inventory, CODEC.decode(Arrays.copyOf(bytes, bytes.length + 5)));
    }

    @Test
    void theBytesAreThoseOfTheManual() {
        assertBytes(
                HEAD + "01 0001 61 00000000 02 0000000000000007 00000001 0000000000000005 0000000000000006"
                        + "03 0000000000000009",
                SAMPLE);
        assertBytes(
                HEAD + "01 0001 61 00000000 02 0000000000000007 00000000 03 0000000000000009", sample(List.of(), 9));
        assertBytes(
                HEAD + "01 0001 61 00000000 02 0000000000000007 00000000 03 0000000000000009"
                        + "04 00000100 00000001 0001 62 04 0a000001 0050 000000000000000a 05 0002 00000007 ffffffff",
                LATEST);
        assertBytes(
                HEAD + "01 0001 61 00000000 02 0000000000000007 00000000 03 0000000000000009"
                        + "04 01100000 00000000 06 00400000",
                sample(List.of(), 9).withAllowance(17 << 20).withOffset(4 << 20));
    }

    @Property
    void damagedBytesAreReadOrRefused(@ForAll long seed) {
        Random random = new Random(seed);
        byte[] bytes = Arrays.copyOf(CODEC.encode(random.nextBoolean() ? SAMPLE : LATEST), 1 + random.nextInt(120));
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
        try {
            Inventory read = CODEC.decode(bytes);
            assertEquals(read, CODEC.decode(CODEC.encode(read)));
        } catch (IllegalArgumentException refused) {
            assertTrue(refused.toString().contains("the inventory"));
        }
    }

    @Test
    void inventoryMayEndOnlyBeforeAnOptionalPart() {
        assertEquals(List.of(73, 100), acceptedCuts(CODEC.encode(LATEST), CODEC::decode));
    }
}
