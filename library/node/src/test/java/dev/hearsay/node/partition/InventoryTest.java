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
    private static final InventoryCodec CODEC = new InventoryCodec(0, 10);
    private static final String FIRST_RELEASE =
            "00010000 fffffffffffffffe 00000001 ffff 0000000000000003 0000000000000004 03 00000001 0002 c3a9";
    private static final Inventory SAMPLE = sample(List.of(new Lineage(5, 6)), "a", Inventory.UNTOLD);

    private static final Inventory LATEST = sample(List.of(), "a", 9)
            .withAllowance(256)
            .withHolders(List.of(new Inventory.Holder("b", Address.ipv4(10, 0, 0, 1, 80), 10)))
            .withDigest(new MemberDigest(List.of(7, -1)));

    /** Its state is 7 ms old. */
    private static Inventory sample(List<Lineage> settled, String sender, long unmoved) {
        History history = new History(new Lineage(3, 4), -7_000_000, settled);
        return new Inventory(
                65_536,
                -2,
                List.of(new Inventory.Item(65_535, history, true, false, true)),
                List.of("é"),
                sender,
                List.of(),
                !sender.isEmpty(),
                unmoved,
                0,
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
                FIRST_RELEASE + "01 0001 61 00000000 02 0000000000000007 00000001 0000000000000005 0000000000000006",
                SAMPLE);
        assertBytes(
                FIRST_RELEASE + "01 0001 61 00000000 02 0000000000000007 00000000 03 0000000000000009",
                sample(List.of(), "a", 9));
        assertBytes(
                FIRST_RELEASE + "01 0001 61 00000000 02 0000000000000007 00000000 03 0000000000000009"
                        + "04 00000100 00000001 0001 62 04 0a000001 0050 000000000000000a 05 0002 00000007 ffffffff",
                LATEST);
    }

    @Test
    void theAgeOfAnEarlierReleasesStateIsEstimatedFromItsOrigin() {
        assertBytes(FIRST_RELEASE, sample(List.of(), "", Inventory.UNTOLD));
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
    void inventoryMayEndOnlyBetweenItsSections() {
        assertEquals(List.of(43, 51, 64, 73, 100), acceptedCuts(CODEC.encode(LATEST), CODEC::decode));
    }
}
