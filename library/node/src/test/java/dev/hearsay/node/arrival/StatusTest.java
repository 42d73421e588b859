package dev.hearsay.node.arrival;

import static dev.hearsay.node.Formats.acceptedCuts;
import static dev.hearsay.node.Formats.assertBytes;
import static dev.hearsay.node.Formats.bytes;
import static dev.hearsay.node.Formats.withTail;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatusTest {
    private static final Status STATUS =
            new Status(Status.Kind.WAITING, 3, 4, 5, Status.Outlook.BLOCKED, true, Bytes.of((byte) 7));

    @Test
    void statusHasTheDocumentedBytesAndMayBeExtended() {
        assertBytes("02 00000003 00000004 .05 02 01 00000001 07", STATUS.encode());
        assertEquals(STATUS, Status.decode(withTail(STATUS.encode())));
    }

    @Test
    void questionNamesTheLastAnswer() {
        assertBytes("00", Status.question(null));
        assertBytes("01 02 02 01", Status.question(STATUS));
    }

    @Test
    void aCutStatusIsRefused() {
        assertEquals(List.of(), acceptedCuts(STATUS.encode(), Status::decode));
    }

    @Test
    void kindAndOutlookOfALaterReleaseAreUnknown() {
        assertEquals(
                new Status(Status.Kind.UNKNOWN, 3, 1, 1, Status.Outlook.UNSTATED, false, Bytes.EMPTY),
                Status.decode(bytes("f0 00000003 00000001 .01 f0 00 00000000")));
    }
}
