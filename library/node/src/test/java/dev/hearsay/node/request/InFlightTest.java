package dev.hearsay.node.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.Request;
import org.junit.jupiter.api.Test;

class InFlightTest {
    private static final int MIB = 1 << 20;
    private static final long SMALL_HEAP = 160L * MIB;

    @Test
    void stalledMemberLeavesRoomForOthersInASmallHeap() {
        InFlight requests = new InFlight(MessageConfig.DEFAULTS, SMALL_HEAP);

        assertEquals(6, fill(requests, "stalled", MIB));
        assertEquals(2, fill(requests, "other", MIB));
    }

    @Test
    void oneLargestRequestAtATimeFitsBesideTheOthers() {
        InFlight requests = new InFlight(MessageConfig.DEFAULTS, SMALL_HEAP);

        assertEquals(1, fill(requests, "a", Request.MAX_BYTES));
        assertEquals(6, fill(requests, "a", MIB));
        requests.release("a", Request.MAX_BYTES);
        assertEquals(1, fill(requests, "b", Request.MAX_BYTES));
    }

    @Test
    void chosenLimitsIgnoreTheHeap() {
        MessageConfig defaults = MessageConfig.DEFAULTS;

        assertEquals(50, fill(new InFlight(defaults.withMaxBufferedBytes(50L * MIB), SMALL_HEAP), "a", MIB));
        assertEquals(70, fill(new InFlight(defaults.withMaxBytesInFlight(70L * MIB), SMALL_HEAP), "a", MIB));
        assertEquals(64, fill(new InFlight(defaults, Long.MAX_VALUE), "a", MIB));
    }

    private static int fill(InFlight requests, String member, int bytes) {
        int accepted = 0;
        while (requests.acquire(member, bytes) == null) {
            accepted++;
        }
        return accepted;
    }
}
