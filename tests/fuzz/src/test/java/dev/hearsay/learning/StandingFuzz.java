package dev.hearsay.learning;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.hearsay.fuzz.Allocation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** The replies of a closing call: any bytes are either refused, or can be passed on. */
class StandingFuzz {
    static Stream<byte[]> replies() {
        return Stream.of(
                        Standing.ABSENT,
                        new Standing(
                                Standing.Role.FINISHED, Trust.ALL, 7, List.of("a"), new TreeMap<>(Map.of("b", "late"))))
                .map(Standing::encode);
    }

    @MethodSource("replies")
    @FuzzTest
    void decode(byte[] input) {
        Allocation.atMost(1_000_000 + 200L * input.length, () -> {
            Standing standing;
            try {
                standing = Standing.decode(input);
            } catch (IllegalArgumentException refused) {
                return;
            }
            assertEquals(standing.members(), Standing.decode(standing.encode()).members());
        });
    }
}
