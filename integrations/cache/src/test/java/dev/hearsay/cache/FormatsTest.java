package dev.hearsay.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.wire.binary.MalformedException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The bytes of each message. In them, a dot stands for the seven zeros at the start of a small number. */
class FormatsTest {
    private static final Position POSITION = new Position(1, 2);
    private static final List<Invalidation> KEYS = List.of(new Invalidation(3, 4));

    @Test
    void batchAndDeliveryMustBeWhole() {
        Batch batch = new Batch(POSITION, KEYS);
        assertFormat(".01 .02 00000001 00000003 .04", batch, Batch::encode, Batch::decode);
        assertFormat(
                ".09 .01 .02 00000001 00000003 .04",
                new Confirmer.Delivery(9, batch),
                Confirmer.Delivery::encode,
                Confirmer.Delivery::decode);
    }

    @Test
    void heartbeatMustBeWhole() {
        assertFormat(
                "01 .01 .02 01 .03 .04 01 00000005 .06 01 00000003 .04 01 00000007 01 00000008 01 .09 .0a",
                new Heartbeat(
                        1,
                        2,
                        true,
                        3,
                        4,
                        Map.of(5, 6L),
                        KEYS,
                        List.of(7),
                        Mode.QUIET,
                        new Heartbeat.Sender(8, true),
                        9,
                        10),
                Heartbeat::encode,
                Heartbeat::decode);
    }

    @Test
    void reportMayLackTheSuspected() {
        assertFormat(
                ".03 .04 .05 .01 .02 01 00000006 01 00000007",
                new Report(3, 4, 5, POSITION, List.of(6), List.of(7)),
                Report::encode,
                Report::decode,
                45);
    }

    @Test
    void summaryMayLackTheFailed() {
        List<Summary.Row> rows = List.of(new Summary.Row("a", POSITION, null), new Summary.Row("b", POSITION, 8L));
        assertFormat(
                ".03 .04 .05 .06 00000007 01 00000002 000161 .01 .02 00 000162 .01 .02 01 .08 01 00000009",
                new Summary(3, 4, 5, 6, 7, true, rows, List.of(9)),
                Summary::encode,
                Summary::decode,
                89);
    }

    /** Asserts the bytes, that further bytes are ignored, and that fewer are refused except at the given lengths. */
    private static <T> void assertFormat(
            String hex, T message, Function<T, byte[]> encoder, Function<byte[], T> decoder, Integer... ends) {
        byte[] bytes = encoder.apply(message);
        assertEquals(
                hex.replace(".", "00".repeat(7)).replace(" ", ""),
                HexFormat.of().formatHex(bytes));
        assertEquals(message, decoder.apply(Arrays.copyOf(bytes, bytes.length + 3)));
        List<Integer> accepted = new ArrayList<>();
        for (int length = 0; length < bytes.length; length++) {
            if (accepts(decoder, Arrays.copyOf(bytes, length))) {
                accepted.add(length);
            }
        }
        assertEquals(List.of(ends), accepted);
    }

    private static boolean accepts(Function<byte[], ?> decoder, byte[] bytes) {
        try {
            return decoder.apply(bytes) != null;
        } catch (MalformedException refused) {
            return false;
        }
    }
}
