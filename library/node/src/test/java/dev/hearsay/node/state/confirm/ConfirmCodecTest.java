package dev.hearsay.node.state.confirm;

import static dev.hearsay.node.Formats.assertBytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.Onward;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.wire.message.StateCodec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConfirmCodecTest {
    private static final EntryId ID = EntryId.first(StateKind.MAP, "m", Bytes.of("k"));
    private static final Entry ENTRY = Entry.of(ID, 1, 2, 3, Bytes.of("v"));

    @Test
    void requestSurvivesFurtherBytesButNoTruncation() {
        ConfirmRequest request = new ConfirmRequest("né", 7, ID, List.of(ENTRY, ENTRY.deletedAt(4, 5)), Onward.KEEP);
        byte[] bytes = ConfirmCodec.encode(request);
        for (int length = 0; length < bytes.length + 3; length++) {
            assertEquals(
                    length < bytes.length ? null : request, ConfirmCodec.decodeRequest(Arrays.copyOf(bytes, length)));
        }
    }

    @Test
    void replyHasTheDocumentedBytes() {
        ConfirmReply reply = new ConfirmReply(Standing.UNREACHABLE, List.of("a"), List.of(), false);
        byte[] bytes = HexFormat.of().parseHex("0000000000000005" + "00000001" + "0000000161" + "00000000");
        assertArrayEquals(bytes, ConfirmCodec.encode(reply));
        assertEquals(reply, ConfirmCodec.decodeReply(bytes));
    }

    @Test
    void unknownOrMalformedReplyConfirmsNothing() {
        byte[] unknown = HexFormat.of().parseHex("0000000000000007" + "00000000" + "00000000");
        assertEquals(Standing.REFUSED, ConfirmCodec.decodeReply(unknown).standing());
        assertEquals(Standing.REFUSED, ConfirmCodec.decodeReply(new byte[9]).standing());
    }

    @Test
    void requestHasTheDocumentedBytes() {
        byte[] entry = new byte[StateCodec.size(ENTRY)];
        StateCodec.encode(ENTRY, entry, 0);
        assertBytes(
                ".07 00000003 000000016e 000000016d 000000016b 00000001 %08x".formatted(entry.length)
                        + HexFormat.of().formatHex(entry),
                ConfirmCodec.encode(new ConfirmRequest("n", 7, ID, List.of(ENTRY), Onward.KEEP)));
    }

    @Test
    void taskOfSpreadingAndItsPromiseAreOneLastByte() {
        ConfirmRequest request = new ConfirmRequest("n", 0, null, List.of(), Onward.RELAY);
        assertBytes(".00 00000001 000000016e 00000000 03", ConfirmCodec.encode(request));
        assertEquals(request, ConfirmCodec.decodeRequest(ConfirmCodec.encode(request)));

        ConfirmReply reply = new ConfirmReply(Standing.CONFIRMED, List.of(), List.of(), true);
        assertBytes(".00 00000000 00000000 01", ConfirmCodec.encode(reply));
        assertEquals(reply, ConfirmCodec.decodeReply(ConfirmCodec.encode(reply)));
    }
}
