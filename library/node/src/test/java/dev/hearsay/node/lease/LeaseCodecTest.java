package dev.hearsay.node.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.hearsay.api.lease.Holder;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.exchange.MissingEntries.Page;
import dev.hearsay.node.lease.LeaseMessage.Held;
import dev.hearsay.node.lease.LeaseMessage.Place;
import dev.hearsay.node.lease.LeaseMessage.Verdict;
import dev.hearsay.node.state.transfer.StateFetches.Mark;
import dev.hearsay.node.state.transfer.StateFetches.Reply;
import dev.hearsay.node.state.transfer.StateFetches.Request;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The bytes of each message. Members of later releases must still read them. */
class LeaseCodecTest {
    private static final Held HELD = new Held(1, 2, 3, List.of("a"));
    private static final EntryId ID = new EntryId(2, "a", Bytes.of(new byte[] {7}), 0);

    /** In the bytes, a dot stands for the seven zeros at the start of a small number. */
    static Stream<Arguments> messages() {
        Tokens tokens = new Tokens(4, 5);
        return Stream.of(
                Arguments.of(
                        new LeaseMessage.Propose(true, 7, "é", 1, 2, 3, Voter.TERM, Place.NONE),
                        "00 01 00000007 0002c3a9 .01 .02 .03"),
                Arguments.of(
                        new LeaseMessage.Propose(true, 7, "a", 1, 2, 3, 4, Place.NONE),
                        "0b 01 00000007 000161 .01 .02 .03 .04"),
                Arguments.of(
                        new LeaseMessage.Propose(false, 7, "a", 1, 2, 3, Voter.TERM, new Place(4, 5)),
                        "00 00 00000007 000161 .01 .02 .03 .04 0005"),
                Arguments.of(
                        new LeaseMessage.Propose(false, 7, "a", 1, 2, 3, 4, Place.NONE),
                        "0b 00 00000007 000161 .01 .02 .03 .04 .00 0000"),
                Arguments.of(new LeaseMessage.Vote(1, 2, Verdict.STARTING, 3, tokens), "01 .01 .02 05 .03 .04 .05"),
                Arguments.of(new LeaseMessage.Release("a", 1), "02 000161 .01"),
                Arguments.of(new LeaseMessage.Freed("a"), "03 000161"),
                Arguments.of(new LeaseMessage.Survey(1, 7, ""), "04 .01 00000007 0000"),
                Arguments.of(
                        new LeaseMessage.Report(1, Verdict.AGREED, tokens, List.of(new Holder("a", "b", 2, 1))),
                        "05 .01 00 .04 .05 0001 000161 000162 .02"),
                Arguments.of(new LeaseMessage.Ask(1, 2, List.of("a", "b")), "06 .01 .02 0002 000161 000162"),
                Arguments.of(new LeaseMessage.Answer(1, Verdict.HELD_ELSEWHERE, 2), "07 .01 07 .02"),
                Arguments.of(HELD, "08 .01 .02 00000003 0001 000161"),
                Arguments.of(new LeaseMessage.Settled(1), "0c .01"),
                Arguments.of(
                        new LeaseMessage.Fetch(new Request(1, 2, true, ID, List.of(new StateFrame.Cell(3, 4, 5)))),
                        "0d .01 00000002 01 01 02 000161 0000000107 .00 0001 .03 00000004 00000005"),
                Arguments.of(new LeaseMessage.Fetched(new Reply(1, 2, null)), "0e .01 00000002 00"),
                Arguments.of(
                        new LeaseMessage.Fetched(new Reply(1, 2, new Page(List.of(), null))),
                        "0e .01 00000002 01 0000 00"),
                Arguments.of(new LeaseMessage.Turn("a", tokens), "0f 000161 .04 .05"),
                Arguments.of(new LeaseMessage.Want(1, 2, 3, List.of("a")), "10 .01 .02 0003 0001 000161"),
                Arguments.of(new LeaseMessage.Drop(1), "09 .01"),
                Arguments.of(new LeaseMessage.Sync(true, List.of(HELD)), "0a 01 0001 .01 .02 00000003 0001 000161"));
    }

    @ParameterizedTest
    @MethodSource("messages")
    void aMessageHasTheseBytesAndIsDroppedIfItIsCut(Object message, String written) {
        String hex = written.replace(".", "00".repeat(7)).replace(" ", "");
        byte[] bytes = LeaseCodec.encode((LeaseMessage) message);
        assertEquals(hex, HexFormat.of().formatHex(bytes));
        assertEquals(message, LeaseCodec.decode(bytes));
        assertEquals(message, LeaseCodec.decode(Arrays.copyOf(bytes, bytes.length + 3)), "a later version's fields");
        for (int length = 0; length < bytes.length; length++) {
            assertNull(LeaseCodec.decode(Arrays.copyOf(bytes, length)));
        }
    }

    @Test
    void aMarkFollowsTheMessage() {
        LeaseMessage marked = LeaseMessage.Marked.of(new LeaseMessage.Drop(1), new Mark(2, 3));
        byte[] bytes = LeaseCodec.encode(marked);
        assertEquals(
                "09" + "0000000000000001" + "00000002" + "0000000000000003",
                HexFormat.of().formatHex(bytes));
        assertEquals(marked, LeaseCodec.decode(bytes));
    }

    @Test
    void aPageCarriesAValueThatIsLongerThanAText() {
        Entry entry = Entry.of(ID, 1, 1, 0, Bytes.of(new byte[70_000]));
        LeaseMessage page = new LeaseMessage.Fetched(new Reply(1, 2, new Page(List.of(entry), ID)));
        assertEquals(page, LeaseCodec.decode(LeaseCodec.encode(page)));
    }

    @Test
    void anUnknownTypeIsDropped() {
        assertNull(LeaseCodec.decode(new byte[] {17, 0, 0}));
    }
}
