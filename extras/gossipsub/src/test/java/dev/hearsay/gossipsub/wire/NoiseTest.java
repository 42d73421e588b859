package dev.hearsay.gossipsub.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.southernstorm.noise.protocol.CipherStatePair;
import com.southernstorm.noise.protocol.HandshakeState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NoiseTest {
    private static final String SUITE = "Noise_XX_25519_ChaChaPoly_SHA256";
    /** The vectors of flynn/noise, which go-libp2p uses, as Debian installs them. */
    private static final Path VECTORS =
            Path.of(System.getProperty("noise.vectors", "/usr/share/gocode/src/github.com/flynn/noise/vectors.txt"));

    private final Random random = new Random(1);

    @Test
    void thePublishedVectorsPass() throws IOException {
        assumeTrue(Files.exists(VECTORS), "golang-github-flynn-noise-dev is not installed");
        List<String> vectors = Stream.of(Files.readString(VECTORS).split("\n\n"))
                .filter(vector -> vector.startsWith("handshake=" + SUITE + "\n"))
                .toList();
        assertFalse(vectors.isEmpty());
        for (String vector : vectors) {
            Map<String, byte[]> values = new HashMap<>(Map.of("prologue", new byte[0]));
            vector.lines()
                    .skip(1)
                    .map(line -> line.split("=", 2))
                    .forEach(pair -> values.put(pair[0], HexFormat.of().parseHex(pair[1])));
            check(values);
        }
    }

    private static void check(Map<String, byte[]> vector) throws WireException {
        byte[] prologue = vector.get("prologue");
        List<NoiseHandshake> sides = List.of(
                new NoiseHandshake(true, prologue, vector.get("init_static"), vector.get("gen_init_ephemeral")),
                new NoiseHandshake(false, prologue, vector.get("resp_static"), vector.get("gen_resp_ephemeral")));
        for (int i = 0; i < 5; i++) {
            byte[] payload = vector.get("msg_" + i + "_payload");
            byte[] ciphertext = vector.get("msg_" + i + "_ciphertext");
            // After the handshake, the initiator goes first again.
            NoiseHandshake writer = sides.get(i < 3 ? i % 2 : i - 3);
            NoiseHandshake reader = sides.get(1 - sides.indexOf(writer));
            assertArrayEquals(ciphertext, i < 3 ? writer.write(payload) : encrypt(writer.split(true), payload));
            assertArrayEquals(payload, i < 3 ? reader.read(ciphertext) : decrypt(reader.split(false), ciphertext));
        }
    }

    /** Over 256 records, so that the order of the nonce's bytes matters. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noiseJavaUnderstandsOurs(boolean initiator) throws Exception {
        NoiseHandshake ours = new NoiseHandshake(initiator, new byte[0], bytes(32), bytes(32));
        HandshakeState theirs =
                new HandshakeState(SUITE, initiator ? HandshakeState.RESPONDER : HandshakeState.INITIATOR);
        theirs.getLocalKeyPair().setPrivateKey(bytes(32), 0);
        theirs.start();
        byte[] out = new byte[65_535];
        for (int i = 0; i < 3; i++) {
            byte[] payload = bytes(i * 50);
            if (initiator == (i != 1)) {
                byte[] message = ours.write(payload);
                assertArrayEquals(payload, Arrays.copyOf(out, theirs.readMessage(message, 0, message.length, out, 0)));
            } else {
                int length = theirs.writeMessage(out, 0, payload, 0, payload.length);
                assertArrayEquals(payload, ours.read(Arrays.copyOf(out, length)));
            }
        }
        CipherStatePair ciphers = theirs.split();
        NoiseCipher sending = ours.split(true);
        NoiseCipher receiving = ours.split(false);
        for (int i = 0; i < 300; i++) {
            byte[] data = bytes(i == 299 ? NoiseCipher.MAX_PLAINTEXT_BYTES : i);
            byte[] record = encrypt(sending, data);
            int length = ciphers.getReceiver().decryptWithAd(null, record, 0, out, 0, record.length);
            assertArrayEquals(data, Arrays.copyOf(out, length));
            length = ciphers.getSender().encryptWithAd(null, data, 0, out, 0, data.length);
            assertArrayEquals(data, decrypt(receiving, Arrays.copyOf(out, length)));
        }
    }

    @Test
    void aKeyOfLowOrderIsRefused() throws WireException {
        NoiseHandshake responder = new NoiseHandshake(false, new byte[0], bytes(32), bytes(32));
        responder.read(new byte[32]);
        assertEquals(
                "the peer's Noise key has low order",
                assertThrows(WireException.class, () -> responder.write(new byte[0]))
                        .getMessage());
    }

    private static byte[] encrypt(NoiseCipher cipher, byte[] data) {
        Buffer out = new Buffer();
        cipher.encrypt(NoiseCipher.NO_DATA, Buffer.wrap(data), out);
        return out.take(out.size());
    }

    private static byte[] decrypt(NoiseCipher cipher, byte[] record) throws WireException {
        Buffer out = new Buffer();
        cipher.decrypt(NoiseCipher.NO_DATA, Buffer.wrap(record), record.length, out);
        return out.take(out.size());
    }

    private byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }
}
