package dev.hearsay.gossipsub.router;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.PeerId;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IdFormatTest {
    @ParameterizedTest
    @CsvSource({"002408011220, 0", "002408011220, -1", "00250802122102, 1893456000000000001", "1220, 10"})
    void eachFormatSpellsAuthorAndNumberAndReadsThemBack(String prefix, long sequence) {
        String author = prefix + "a7".repeat(32);
        String number = HexFormat.of().toHexDigits(sequence);
        PeerId peer = PeerId.fromBytes(Bytes.of(HexFormat.of().parseHex(author)));

        assertEquals(author + number, IdFormat.GO.id(peer, sequence).toString());
        assertEquals(
                author.substring(prefix.startsWith("00") ? 4 : 0) + number,
                IdFormat.JAVASCRIPT.id(peer, sequence).toString());
        assertEquals(
                peer + Long.toUnsignedString(sequence),
                IdFormat.RUST.id(peer, sequence).bytes().text());
        for (IdFormat format : IdFormat.values()) {
            assertEquals(IdFormat.GO.id(peer, sequence), IdFormat.normalize(format.id(peer, sequence)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\b", "\0", "1", "10", "16U", "Qm", "Qü"})
    void malformedIdsOfAnyLengthNeverThrow(String start) {
        for (int length = 0; length < MessageId.MAX_LENGTH; length++) {
            MessageId id = MessageId.of(Bytes.of(start + "7".repeat(length)));
            for (IdFormat format : IdFormat.values()) {
                assertDoesNotThrow(() -> format.spell(IdFormat.normalize(id)));
            }
        }
    }
}
