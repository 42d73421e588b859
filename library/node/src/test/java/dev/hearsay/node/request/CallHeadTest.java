package dev.hearsay.node.request;

import static dev.hearsay.node.Formats.acceptedCuts;
import static dev.hearsay.node.Formats.assertBytes;
import static dev.hearsay.node.Formats.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CallHeadTest {
    @Test
    void textIsTheRestOfTheHead() {
        CallHead head = new CallHead(CallHead.Type.HANDLER_FAILED, 7, "é");
        assertBytes("05 .07 c3a9", head.encode());
        assertEquals(head, CallHead.decode(head.encode()));
        assertEquals(List.of(9, 10), acceptedCuts(head.encode(), CallHead::decode));
    }

    @Test
    void headersPrecedeTheText() {
        CallHead head = new CallHead(CallHead.Type.MESSAGE, 7, "a", Map.of("k", "v"));
        assertBytes("81 .07 0001 00016b 000176 61", head.encode());
        assertEquals(head, CallHead.decode(head.encode()));
        assertEquals(List.of(17), acceptedCuts(head.encode(), CallHead::decode));
    }

    @Test
    void typeOfALaterReleaseIsDropped() {
        assertNull(CallHead.decode(bytes("7f")));
    }
}
