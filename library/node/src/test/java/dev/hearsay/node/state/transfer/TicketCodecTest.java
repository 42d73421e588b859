package dev.hearsay.node.state.transfer;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class TicketCodecTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final String FIXTURE = "00000002" + "0000000000000007" + "fffffffffffffffe";

    @Test
    void a_ticket_has_the_documented_bytes_and_may_be_extended() {
        assertEquals(FIXTURE, HEX.formatHex(TicketCodec.encode(new long[] {7, -2})));
        assertArrayEquals(new long[] {7, -2}, TicketCodec.decode(HEX.parseHex(FIXTURE + "01")));
    }

    @Test
    void malformed_bytes_are_an_empty_ticket() {
        for (String bytes : List.of("", "00", "ffffffff", "7fffffff", FIXTURE.substring(0, 38))) {
            assertEquals(0, TicketCodec.decode(HEX.parseHex(bytes)).length, bytes);
        }
    }
}
