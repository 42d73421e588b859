package dev.hearsay.node.presence;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.node.presence.Absence.State;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AbsenteeTest {
    private static final Absentee N2 = new Absentee("n2", Address.ipv4(10, 0, 0, 2, 7946), State.FAILED, 3600);
    private static final byte[] BYTES = HexFormat.of().parseHex("0100026e32040a0000021f0a7fffffff00000e10");

    @Test
    void encodingIsFixedAndFurtherBytesAreIgnored() {
        assertArrayEquals(BYTES, Absentee.encode(List.of(N2)));
        assertEquals(List.of(N2), Absentee.decode(Arrays.copyOf(BYTES, BYTES.length + 3)));
    }

    @ParameterizedTest
    @CsvSource({"00000003, FAILED", "00000000, FAILED", "7ffffffe, REFUSED", "ffffffff, DROPPED"})
    void onlyTheKnownCodesAreEvidence(String code, State state) {
        byte[] bytes = HexFormat.of().parseHex("0100026e32040a0000021f0a" + code + "00000e10");
        assertEquals(List.of(new Absentee("n2", N2.address(), state, 3600)), Absentee.decode(bytes));
    }

    @Test
    void aDoubtFollowsTheList() {
        List<Absentee> doubted = List.of(new Absentee("n2", N2.address(), State.FAILED, 3600, 4, Bytes.of("m")));
        byte[] bytes = Absentee.encode(doubted);
        assertEquals(
                HexFormat.of().formatHex(BYTES) + "010000000400016d",
                HexFormat.of().formatHex(bytes));
        assertEquals(doubted, Absentee.decode(bytes));
    }

    @Test
    void truncatedListIsRefused() {
        for (int length = 0; length < BYTES.length; length++) {
            byte[] cut = Arrays.copyOf(BYTES, length);
            assertThrows(IllegalArgumentException.class, () -> Absentee.decode(cut));
        }
    }

    @Test
    void longListIsCut() {
        assertEquals(
                255,
                Absentee.decode(Absentee.encode(Collections.nCopies(256, N2))).size());
    }
}
