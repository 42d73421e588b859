package dev.hearsay.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Message;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which queries about keys a member reads, and so gossips on, in each round of encrypting a running cluster. */
class KeyQueriesTest {
    @ParameterizedTest
    @CsvSource({"0,0,true", "0,1,false", "0,2,false", "1,1,false", "1,2,false", "3,1,false", "3,2,true", "3,3,true"})
    void aMemberWithAKeyReadsThemOnlyIfTheyArriveAndLeaveEncrypted(int sender, int receiver, boolean read)
            throws WireException {
        Message other = query("deploy");
        for (String name : List.of(KeyMessages.INSTALL, KeyMessages.USE, KeyMessages.REMOVE, KeyMessages.LIST)) {
            byte[] packet = round(sender).encode(new Message.Compound(List.of(query(name), other)));
            assertEquals(
                    new Message.Compound(read ? List.of(query(name), other) : List.of(other)),
                    round(receiver).decode(packet, 0, packet.length));
        }
    }

    private static Message query(String name) {
        return new Message.Query(
                1, 2, Address.ipv4(127, 0, 0, 1, 7946), "a", List.of(), false, true, 0, 1000, name, Bytes.of("x"));
    }

    private static PacketCodec round(int number) {
        WireConfig config = WireConfig.PLAIN.toBuilder()
                .keyring(number >= 1 ? Keyring.of(Vectors.KEY) : null)
                .verifyOutgoing(number >= 2)
                .verifyIncoming(number >= 3)
                .build();
        return new PacketCodec(() -> config, new DropCounters());
    }
}
