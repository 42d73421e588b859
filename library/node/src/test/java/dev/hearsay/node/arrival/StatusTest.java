package dev.hearsay.node.arrival;

import static dev.hearsay.node.Formats.acceptedCuts;
import static dev.hearsay.node.Formats.assertBytes;
import static dev.hearsay.node.Formats.bytes;
import static dev.hearsay.node.Formats.withTail;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class StatusTest {
    private static final Status STATUS = new Status(Status.Kind.WAITING, 3, 4, 5);

    @Test
    void statusHasTheDocumentedBytesAndMayBeExtended() {
        assertBytes("02 00000003 00000004 .05", STATUS.encode());
        assertEquals(STATUS, Status.decode(withTail(STATUS.encode())));
    }

    @Test
    void aCutStatusIsRefused() {
        assertEquals(List.of(), acceptedCuts(STATUS.encode(), Status::decode));
    }

    @Test
    void kindOfALaterReleaseIsUnknown() {
        assertEquals(
                Status.Kind.UNKNOWN,
                Status.decode(bytes("f0 00000003 00000001 0000000000000001")).kind());
    }
}
