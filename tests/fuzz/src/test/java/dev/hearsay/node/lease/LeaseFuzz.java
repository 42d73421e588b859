package dev.hearsay.node.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.exchange.MissingEntries.Page;
import dev.hearsay.fuzz.Allocation;
import dev.hearsay.node.state.transfer.StateFetches.Mark;
import dev.hearsay.node.state.transfer.StateFetches.Reply;
import dev.hearsay.node.state.transfer.StateFetches.Request;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** Messages of leases and claims: any bytes are dropped, or are a message that can be written and read again. */
class LeaseFuzz {
    static Stream<byte[]> messages() {
        EntryId id = new EntryId(2, "map", Bytes.EMPTY, 0);
        return Stream.of(
                        LeaseMessage.Marked.of(new LeaseMessage.Settled(1), new Mark(2, 3)),
                        new LeaseMessage.Fetch(new Request(1, 2, false, id, List.of(new StateFrame.Cell(3, 4, 5)))),
                        new LeaseMessage.Fetched(new Reply(
                                1, 2, new Page(List.of(Entry.of(id, 1, 1, 0, Bytes.EMPTY)), id))),
                        new LeaseMessage.Propose(true, 7, "job", 1, 2, 3, Voter.TERM, LeaseMessage.Place.NONE),
                        new LeaseMessage.Propose(
                                false, 7, "job", 1, 2, 3, 6 * Voter.TERM, new LeaseMessage.Place(4, 50)),
                        new LeaseMessage.Turn("job", new Tokens(4, 5)),
                        new LeaseMessage.Want(1, 2, 50, List.of("a/", "b")),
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
