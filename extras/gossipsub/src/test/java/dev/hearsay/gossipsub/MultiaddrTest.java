package dev.hearsay.gossipsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MultiaddrTest {
    private static final PeerId ID = Identity.fromSeed(new byte[32]).peerId();

    @ParameterizedTest
    @CsvSource({
        "/ip4/192.0.2.1/tcp/4001, 04c0000201060fa1",
        "/ip6/::1/tcp/65535, 290000000000000000000000000000000106ffff",
        "/dns/a.b/tcp/0, 3503612e62060000",
        "/dns4/a/tcp/1, 360161060001",
        "/dns6/a/tcp/1, 370161060001"
    })
    void textAndBytesSayTheSame(String text, String hex) {
        Multiaddr address = Multiaddr.parse(text);
        Multiaddr withId = Multiaddr.parse(text + "/p2p/" + ID);

        assertEquals(text, address.toString());
        assertEquals(hex, address.bytes().hex());
        assertEquals(hex + "a50326" + ID.bytes().hex(), withId.bytes().hex());
        assertEquals(Optional.of(withId), Multiaddr.fromBytes(withId.bytes()));
        assertEquals(address, withId.withoutPeerId());
    }

    @ParameterizedTest
    @CsvSource({
        "' /IP4/10.0.0.1/TCP/1/ ', /ip4/10.0.0.1/tcp/1",
        "/dns/Seed.Example.org/tcp/1, /dns/seed.example.org/tcp/1",
        "/ip6/2001:DB8:0:0:1:0:0:0/tcp/1, /ip6/2001:db8:0:0:1::/tcp/1",
        "/ip6/1:0:0:2:0:0:3:4/tcp/1, /ip6/1::2:0:0:3:4/tcp/1",
        "/ip6/1:0:2:3:4:5:6:7/tcp/1, /ip6/1:0:2:3:4:5:6:7/tcp/1",
        "/ip6/0:0:0:0:0:0:0:0/tcp/1, /ip6/::/tcp/1",
        "/ip6/::ffff:10.0.0.1/tcp/1, /ip4/10.0.0.1/tcp/1"
    })
    void otherSpellingsAreRead(String given, String canonical) {
        assertEquals(canonical, Multiaddr.parse(given).toString());
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1:4001, write it as /ip4/10.0.0.1/tcp/4001",
        "[::1]:4001, write it as /ip6/::1/tcp/4001",
        "seed:4001, write it as /dns/seed/tcp/4001",
        "'', write it as /ip4/",
        "/ip4/seed/tcp/1, not an IPv4 address",
        "/ip4/10.0.0.256/tcp/1, not an IPv4 address",
        "/ip4/10.0.1/tcp/1, not an IPv4 address",
        "/ip6/10.0.0.1/tcp/1, not an IPv6 address",
        "/dns/a b/tcp/1, not a host name",
        "'\uFEFF/ip4/10.0.0.1/tcp/1', \\ufeff/ip4/",
        "'/ip4/10.0.0.1/tcp/1\u200B', tcp/1\\u200b",
        "/unix/a/tcp/1, must begin with",
        "/dnsaddr/a/tcp/1, can only be a seed",
        "/ip4/10.0.0.1, /tcp/PORT must follow",
        "/ip4/10.0.0.1/udp/1/quic-v1, only TCP",
        "/ip4/10.0.0.1/tcp/65536, from 0 to 65535",
        "/ip4/10.0.0.1/tcp/http, from 0 to 65535",
        "/ip4/10.0.0.1/tcp/1/ws, WebSocket",
        "/ip4/10.0.0.1/tcp/1/p2p/12D3KooW, not a peer id"
    })
    void aWrongAddressNamesTheCause(String text, String cause) {
        String message = assertThrows(IllegalArgumentException.class, () -> Multiaddr.parse(text))
                .getMessage();
        assertTrue(message.contains(cause), message);
    }

    /** UDP, WebSocket, a name with a newline, and addresses that end early. */
    @ParameterizedTest
    @ValueSource(
            strings = {"040a00000191020001", "040a000001060001dd03", "3502610a060001", "", "040a00", "040a0000010600"})
    void bytesOfOtherAddressesAreSkipped(String hex) {
        assertEquals(
                Optional.empty(), Multiaddr.fromBytes(Bytes.of(HexFormat.of().parseHex(hex))));
    }

    @ParameterizedTest
    @CsvSource({
        "ip4/203.0.113.9, false, true, 203.0.113.9",
        "ip4/172.32.0.1, false, true, 172.32.0.1",
        "ip4/172.31.0.1, true, true, 172.31.0.1",
        "ip4/100.64.0.1, true, true, 100.64.0.1",
        "ip4/127.0.0.2, true, true, 127.0.0.2",
        "ip4/169.254.0.1, true, false, 169.254.0.1",
        "ip4/224.0.0.1, true, false, 224.0.0.1",
        "ip4/0.0.0.0, true, false, 0.0.0.0",
        "ip6/2001:db8:1:2:3::4, false, true, 2001:db8:1:2::/64",
        "ip6/fd00::1, true, true, fd00::/64",
        "ip6/64:ff9b::a00:1, true, true, 64:ff9b::/64",
        "ip6/fe80::1, true, false, fe80::/64",
        "dns/a, false, true, a"
    })
    void anAddressKnowsItsScope(String host, boolean isPrivate, boolean dialable, String network) {
        Multiaddr address = Multiaddr.parse("/" + host + "/tcp/1");
        assertEquals(isPrivate, address.isPrivate());
        assertEquals(dialable, address.isDialable());
        assertEquals(network, address.network());
    }
}
