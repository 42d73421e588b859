package dev.hearsay.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Addresses as people write them, and the one way in which they are shown. */
class HostPortTest {
    @ParameterizedTest
    @CsvSource({
        "[FD00:0:0::1]:80, [fd00::1]:80",
        "fd00:0:0:0:0:0:0:1, [fd00::1]:7946",
        "[0:0:0:0:0:0:0:1], [::1]:7946",
        "[fe80::1%eth0]:80, [fe80::1%eth0]:80",
        "10.0.0.1:80, 10.0.0.1:80",
        "Web-1, Web-1:7946",
    })
    void anAddressIsShownInOneWayHoweverItIsWritten(String written, String shown) {
        assertEquals(shown, HostPort.parse(written, 7946).toString());
    }

    @Test
    void soIsAnAddressOfJava() throws Exception {
        InetAddress ip =
                InetAddress.getByAddress(new byte[] {(byte) 0xfd, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 2});
        assertEquals("[fd00::2]:1", HostPort.of(new InetSocketAddress(ip, 1)).toString());
    }
}
