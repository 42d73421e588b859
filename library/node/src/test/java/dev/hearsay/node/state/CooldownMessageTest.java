package dev.hearsay.node.state;

import static dev.hearsay.node.Formats.assertBytes;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.hearsay.api.lease.Cooldowns;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.wire.message.StateCodec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CooldownMessageTest {
    private static CooldownMessage message(String map) {
        EntryId id = EntryId.first(StateKind.MAP, map, KeyText.bytes("job"));
        return new CooldownMessage(CooldownMessage.Status.KEPT, id, Entry.of(id, 1, 2, 3, KeyText.bytes("n0")));
    }

    @Test
    void bytesAreThoseOfTheManual() {
        CooldownMessage empty = new CooldownMessage(
                CooldownMessage.Status.NOT_YET, message(Cooldowns.MAP).id(), null);
        assertEquals("\1\0\21hearsay.cooldowns\0\3job\0", new String(empty.encode(), UTF_8));
    }

    @Test
    void furtherBytesAreIgnoredAndMissingOnesRefused() {
        byte[] bytes = message(Cooldowns.MAP).encode();
        for (int length = 0; length < bytes.length + 3; length++) {
            assertEquals(
                    length < bytes.length ? null : message(Cooldowns.MAP),
                    CooldownMessage.decode(Arrays.copyOf(bytes, length)));
        }
    }

    @Test
    void entryOfAnotherMapIsRefused() {
        assertNull(CooldownMessage.decode(message("flags").encode()));
        assertNull(CooldownMessage.decode(new CooldownMessage(
                        CooldownMessage.Status.KEPT,
                        message(Cooldowns.MAP).id(),
                        message("flags").version())
                .encode()));
    }

    @Test
    void damagedMessageNeverThrows() {
        Random random = new Random(1);
        for (int i = 0; i < 10_000; i++) {
            byte[] bytes = message(Cooldowns.MAP).encode();
            random.ints(3, 0, bytes.length).forEach(at -> bytes[at] = (byte) random.nextInt());
            assertDoesNotThrow(() -> CooldownMessage.decode(bytes));
        }
    }

    @Test
    void entryFollowsWithoutALength() {
        CooldownMessage message = message("m");
        assertBytes(
                "00 00016d 00036a6f62 01" + HexFormat.of().formatHex(StateCodec.encode(message.version())),
                message.encode());
    }
}
