package dev.hearsay.node.presence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.fuzz.Allocation;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** The absentees that a stopping member passes on: any bytes are refused, or can be passed on again. */
class AbsenteeFuzz {
    static Stream<byte[]> lists() {
        return Stream.of(Absentee.encode(List.of(
                new Absentee("n1", Address.ipv4(10, 0, 0, 1, 7946), Absence.State.FAILED, 3600, 4, Bytes.of("meta")),
                new Absentee("n2", Address.of(new byte[16], 1), Absence.State.DROPPED, 1))));
    }

    @MethodSource("lists")
    @FuzzTest
    void decode(byte[] bytes) {
        Allocation.atMost(200_000 + 100L * bytes.length, () -> read(bytes));
        List<Absentee> absentees = read(bytes);
        assertEquals(absentees, Absentee.decode(Absentee.encode(absentees)));
    }

    private static List<Absentee> read(byte[] bytes) {
        try {
            return Absentee.decode(bytes);
        } catch (IllegalArgumentException refused) {
            return List.of();
        }
    }
}
