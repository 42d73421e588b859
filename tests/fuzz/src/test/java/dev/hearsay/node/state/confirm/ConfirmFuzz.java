package dev.hearsay.node.state.confirm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.Onward;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.fuzz.Allocation;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** Requests to confirm entries, and their replies: any bytes are refused, or can be written and read again. */
class ConfirmFuzz {
    static Stream<byte[]> messages() {
        EntryId id = EntryId.first(StateKind.MAP, "m", Bytes.of("k"));
        Entry entry = Entry.of(id, 1, 2, 3, Bytes.of("v"));
        return Stream.of(
                ConfirmCodec.encode(
                        new ConfirmRequest("a", 7, id, List.of(entry, entry.deletedAt(4, 5)), Onward.RELAY)),
                ConfirmCodec.encode(new ConfirmReply(Standing.CONFIRMED, List.of("a", "b"), List.of(entry), true)));
    }

    @MethodSource("messages")
    @FuzzTest
    void decode(byte[] bytes) {
        Allocation.atMost(200_000 + 100L * bytes.length, () -> ConfirmCodec.decodeRequest(bytes));
        ConfirmRequest request = ConfirmCodec.decodeRequest(bytes);
        if (request != null) {
            assertEquals(request, ConfirmCodec.decodeRequest(ConfirmCodec.encode(request)));
        }
        ConfirmReply reply = ConfirmCodec.decodeReply(bytes);
        assertEquals(reply, ConfirmCodec.decodeReply(ConfirmCodec.encode(reply)));
    }
}
