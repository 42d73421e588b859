package dev.hearsay.node.topic;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.hearsay.fuzz.Allocation;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** The records of stopped publishers: any bytes are refused, or are written again as they were. */
class SessionEndFuzz {
    static Stream<byte[]> records() {
        SessionEnd end = new SessionEnd(new StreamId("prices", "n1", 5), 3, 1_000, 7);
        return SessionEnd.encode(List.of(end, end, end), 80).stream();
    }

    @MethodSource("records")
    @FuzzTest
    void decode(byte[] bytes) {
        Allocation.atMost(200_000 + 100L * bytes.length, () -> SessionEnd.decode(bytes));
        for (byte[] again : SessionEnd.encode(SessionEnd.decode(bytes), bytes.length)) {
            assertArrayEquals(bytes, again);
        }
    }
}
