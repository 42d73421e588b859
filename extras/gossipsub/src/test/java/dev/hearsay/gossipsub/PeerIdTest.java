package dev.hearsay.gossipsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import java.math.BigInteger;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Random;
import org.bouncycastle.util.encoders.Base32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerIdTest {
    @Test
    void everySpellingOfAnIdIsRead() {
        Random random = new Random(1);
        for (int i = 0; i < 200; i++) {
            byte[] key = new byte[32];
            random.nextBytes(key);
            String multihash =
                    (i % 2 == 0 ? "002408011220" : "1220") + HexFormat.of().formatHex(key);
            PeerId id = PeerId.fromBytes(Bytes.of(HexFormat.of().parseHex(multihash)));
            byte[] cid = HexFormat.of().parseHex("0172" + multihash);
            String base32 = "B" + Base32.toBase32String(cid).replace("=", "");

            assertTrue(id.toString().startsWith(i % 2 == 0 ? "12D3KooW" : "Qm"), id::toString);
            assertEquals(id, PeerId.parse(" " + id + "\r\n"));
            assertEquals(id, PeerId.parse(base32));
            assertEquals(id, PeerId.parse(base32.toLowerCase(Locale.ROOT)));
            assertEquals(id, PeerId.parse("k" + new BigInteger(cid).toString(36)));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'', 0 characters",
        "12D3KooW, too short",
        "12D3KooW0, contains '0'",
        "alice, no id begins with 'a'",
        "bafybeig, not the CID of a libp2p key"
    })
    void aWrongIdNamesTheCause(String text, String cause) {
        String message = assertThrows(IllegalArgumentException.class, () -> PeerId.parse(text))
                .getMessage();
        assertTrue(message.contains(cause), message);
    }

    @Test
    void idsAreOrderedByTheirUnsignedBytes() {
        PeerId low = PeerId.fromBytes(Bytes.of(HexFormat.of().parseHex("00017f")));
        PeerId high = PeerId.fromBytes(Bytes.of(HexFormat.of().parseHex("000180")));
        assertTrue(low.compareTo(high) < 0 && high.compareTo(low) > 0);
    }
}
