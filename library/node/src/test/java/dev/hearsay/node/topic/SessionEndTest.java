package dev.hearsay.node.topic;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class SessionEndTest {
    private static final SessionEnd END = new SessionEnd(new StreamId("t", "n1", 5), 3, 1_000, 7);

    /** As a store of release 0.7 holds it. */
    private static final byte[] FIXTURE = HexFormat.of()
            .parseHex("0174" + "026e31" + "0000000000000005" + "0000000000000003" + "00000000000003e8" + "00000007");

    @Test
    void formatMatchesTheFixture() {
        assertArrayEquals(FIXTURE, SessionEnd.encode(List.of(END), 100).get(0));
        assertEquals(List.of(END), SessionEnd.decode(FIXTURE));
    }

    @Test
    void endsFillValuesUpToTheLimit() {
        List<byte[]> values = SessionEnd.encode(List.of(END, END, END), 2 * FIXTURE.length);
        assertEquals(
                List.of(List.of(END, END), List.of(END)),
                values.stream().map(SessionEnd::decode).toList());
    }

    @Test
    void malformedValueHasNoEnds() {
        for (int length = 0; length < FIXTURE.length; length++) {
            assertEquals(List.of(), SessionEnd.decode(Arrays.copyOf(FIXTURE, length)));
        }
        byte[] notUtf8 = FIXTURE.clone();
        notUtf8[1] = -1;
        assertEquals(List.of(), SessionEnd.decode(notUtf8));
    }
}
