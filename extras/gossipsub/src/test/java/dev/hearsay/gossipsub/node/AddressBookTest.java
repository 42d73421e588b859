package dev.hearsay.gossipsub.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerId;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class AddressBookTest {
    private static final Multiaddr OLD = Multiaddr.parse("/ip4/192.0.2.1/tcp/1");
    private static final Multiaddr NEW = Multiaddr.parse("/ip4/192.0.2.2/tcp/1");

    private final AddressBook book = new AddressBook();

    @Test
    void aFloodOfAddressesDoesNotPushOutAPeerThatHasAnswered() {
        book.restore(OLD.withPeerId(id(0)), 0);
        for (int i = 1; i < 1000; i++) {
            book.put(id(i), 1, List.of(NEW), 0);
        }
        assertEquals(AddressBook.MAX_PEERS, book.size());
        assertEquals(List.of(OLD.withPeerId(id(0))), book.toSave());
    }

    @Test
    void savedAddressesBeyondTheBoundStayInTheFile() {
        for (int i = 0; i < 300; i++) {
            book.restore(OLD.withPeerId(id(i)), 0);
        }
        assertEquals(
                List.of(AddressBook.MAX_PEERS, 300),
                List.of(book.size(), book.toSave().size()));
    }

    @Test
    void anOlderRecordDoesNotReplaceANewerOne() {
        book.put(id(0), 1, List.of(NEW), 0);
        book.put(id(0), 3, List.of(NEW), 0);
        book.put(id(0), 2, List.of(OLD), 0);
        assertEquals(NEW.withPeerId(id(0)), book.all().get(0).address());
    }

    private static PeerId id(int number) {
        return PeerId.fromBytes(Bytes.of(
                ByteBuffer.allocate(34).putShort((short) 0x1220).putInt(number).array()));
    }
}
