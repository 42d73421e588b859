package dev.hearsay.node.state.room;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class RoomRequestTest {
    private static final RoomRequest REQUEST = new RoomRequest(new Room(-1, 2), new Room(3, 4), new Room(5, 6), true);

    @Test
    void bytesArePinned() {
        assertEquals(
                "ffffffffffffffff" + "0000000000000002" + "0000000000000003" + "0000000000000004" + "0000000000000005"
                        + "0000000000000006" + "01",
                HexFormat.of().formatHex(REQUEST.encode()));
        assertEquals(
                "0000000000000001" + "0000000000000002",
                HexFormat.of().formatHex(RoomRequest.encodeGrant(new Room(1, 2))));
        assertEquals(0, RoomRequest.encodeGrant(null).length);
    }

    @Test
    void furtherBytesAreIgnoredAndTooFewAreMalformed() {
        byte[] request = REQUEST.encode();
        byte[] grant = RoomRequest.encodeGrant(new Room(1, 2));
        for (int length = 0; length < 60; length++) {
            assertEquals(length < request.length ? null : REQUEST, RoomRequest.decode(Arrays.copyOf(request, length)));
            assertEquals(
                    length < grant.length ? null : new Room(1, 2),
                    RoomRequest.decodeGrant(Arrays.copyOf(grant, length)));
        }
        assertNull(RoomRequest.decodeGrant(RoomRequest.encodeGrant(null)));
    }
}
