package dev.hearsay.node.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostPortTest {
    @ParameterizedTest
    @CsvSource({
        "[FD00:0:0::1]:80, [fd00::1]:80",
        "fd00:0:0:0:0:0:0:1, [fd00::1]:7946",
        "[0:0:0:0:0:0:0:1], [::1]:7946",
        "::, [::]:7946",
        "[fe80::1%eth0]:80, [fe80::1%eth0]:80",
        "10.0.0.1:0, 10.0.0.1:0",
        "[web]:000080, web:80",
        "Web-1, Web-1:7946",
    })
    void anAddressIsShownInOneWayHoweverItIsWritten(String written, String shown) {
        assertEquals(shown, HostPort.parse(written, 7946).requireHost().toString());
    }

    @Test
    void aSocketAddressIsShownInTheSameWay() throws Exception {
        assertEquals(
                "[fd00::2]:1",
                HostPort.of(new InetSocketAddress(InetAddress.getByName("fd00:0:0:0:0:0:0:2"), 1))
                        .toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"a:", "a:65536", "a:-1", "a:8o", "a:99999999999", "[::1", "::1]", "[::1]x"})
    void aBadPortOrBracketIsRefused(String text) {
        assertThrows(IllegalArgumentException.class, () -> HostPort.parse(text, 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ":80", "http://web:80", "a b", "a,b", "1:2:3"})
    void whatCannotBeAHostIsRefusedOnRequest(String text) {
        HostPort address = HostPort.parse(text, 1);
        assertThrows(IllegalArgumentException.class, address::requireHost);
    }
}
