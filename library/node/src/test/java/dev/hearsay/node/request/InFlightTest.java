package dev.hearsay.node.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.Request;
import dev.hearsay.node.runtime.HeapBudget;
import org.junit.jupiter.api.Test;

class InFlightTest {
    private static final int MIB = 1 << 20;

    /** Such a request takes one MiB of the heap. */
    private static final int PAYLOAD = MIB - InFlight.OVERHEAD_BYTES;

    /** Guarantees 8 MiB to each direction, and lends 16 MiB. */
    private final HeapBudget smallHeap = new HeapBudget(160L * MIB);

    @Test
    void stalledMemberLeavesRoomForOthersInASmallHeap() {
        InFlight requests = new InFlight(MessageConfig.DEFAULTS, smallHeap);

        assertEquals(6 + 16, fill(requests, "stalled", PAYLOAD));
        assertEquals(2, fill(requests, "other", PAYLOAD));
    }

    @Test
    void theOtherDirectionKeepsItsShareAndBorrowsWhatIsGivenBack() {
        InFlight sent = new InFlight(MessageConfig.DEFAULTS, smallHeap);
        InFlight received = new InFlight(MessageConfig.DEFAULTS, smallHeap);
        fill(sent, "a", PAYLOAD);

        assertEquals(6, fill(received, "a", PAYLOAD));
        sent.release("a", PAYLOAD);
        assertEquals(1, fill(received, "a", PAYLOAD));
    }

    @Test
    void onlyEmptyRoomIsLentAndTheShareHoldsEvenThen() {
        InFlight requests = new InFlight(MessageConfig.DEFAULTS, smallHeap);
        smallHeap.count(114L * MIB - 100);

        assertEquals(10, fill(requests, "stalled", PAYLOAD));
        smallHeap.count(10L * MIB);
        assertEquals(2, fill(requests, "other", PAYLOAD));
    }

    @Test
    void oneLargestRequestAtATimeFitsBesideTheOthers() {
        InFlight requests = new InFlight(MessageConfig.DEFAULTS, smallHeap);

        assertEquals(6 + 16, fill(requests, "a", PAYLOAD));
        assertEquals(1, fill(requests, "a", Request.MAX_BYTES));
        requests.release("a", Request.MAX_BYTES);
        assertEquals(1, fill(requests, "b", Request.MAX_BYTES));
    }

    @Test
    void chosenLimitsIgnoreTheHeap() {
        MessageConfig defaults = MessageConfig.DEFAULTS;

        assertEquals(50, fill(new InFlight(defaults.withMaxBufferedBytes(50L * MIB), smallHeap), "a", MIB));
        assertEquals(70, fill(new InFlight(defaults.withMaxBytesInFlight(70L * MIB), smallHeap), "a", MIB));
        assertEquals(64, fill(new InFlight(defaults, new HeapBudget(Long.MAX_VALUE)), "a", MIB));
    }

    private static int fill(InFlight requests, String member, int bytes) {
        int accepted = 0;
        while (requests.acquire(member, bytes) == null) {
            accepted++;
        }
        return accepted;
    }
}
