package dev.hearsay.node.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.hearsay.fuzz.Allocation;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** Messages of leases and claims: any bytes are dropped, or are a message that can be written and read again. */
class LeaseFuzz {
    static Stream<byte[]> messages() {
        return Stream.of(
                        new LeaseMessage.Propose(false, 7, "job", 1, 2, 3, Voter.TERM),
                        new LeaseMessage.Propose(false, 7, "job", 1, 2, 3, 6 * Voter.TERM),
                        new LeaseMessage.Sync(true, List.of(new LeaseMessage.Held(1, 2, 3, List.of("a/", "b")))))
                .map(LeaseCodec::encode);
    }

    @MethodSource("messages")
    @FuzzTest
    void decode(byte[] bytes) {
        Allocation.atMost(200_000 + 100L * bytes.length, () -> LeaseCodec.decode(bytes));
        LeaseMessage message = LeaseCodec.decode(bytes);
        // Each malformed byte of a text becomes three, which must still fit its length.
        if (message != null && bytes.length < 20_000) {
            assertEquals(message, LeaseCodec.decode(LeaseCodec.encode(message)));
        }
    }
}
