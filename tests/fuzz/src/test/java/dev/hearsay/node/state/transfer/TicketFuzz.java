package dev.hearsay.node.state.transfer;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.hearsay.fuzz.Allocation;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** Any bytes are a ticket, perhaps an empty one, that can be written and read again. */
class TicketFuzz {
    static Stream<byte[]> tickets() {
        return Stream.of(TicketCodec.encode(new long[0]), TicketCodec.encode(new long[] {7, -2}));
    }

    @MethodSource("tickets")
    @FuzzTest
    void decode(byte[] bytes) {
        Allocation.atMost(200_000 + 2L * bytes.length, () -> TicketCodec.decode(bytes));
        long[] ticket = TicketCodec.decode(bytes);
        assertArrayEquals(ticket, TicketCodec.decode(TicketCodec.encode(ticket)));
    }
}
