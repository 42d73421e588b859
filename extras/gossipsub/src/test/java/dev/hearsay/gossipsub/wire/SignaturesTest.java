package dev.hearsay.gossipsub.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.Identity;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.router.Rpc;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignaturesTest {
    private final Identity alice = Identity.fromSeed(new byte[32]);
    private final Identity mallory = Identity.fromSeed(HexFormat.of().parseHex("01".repeat(32)));
    private final Rpc.Message good = Signatures.sign(alice, "t", Bytes.of("data"), 7);

    @Test
    void aSignatureCoversEveryField() {
        Bytes other = Bytes.of("12345678");
        assertTrue(Signatures.verify(good, new KeyCache()));
        for (Rpc.Message changed : List.of(
                new Rpc.Message("u", good.data(), good.from(), good.seqno(), good.signature(), null),
                new Rpc.Message("t", other, good.from(), good.seqno(), good.signature(), null),
                new Rpc.Message("t", good.data(), mallory.peerId().bytes(), good.seqno(), good.signature(), null),
                new Rpc.Message("t", good.data(), good.from(), other, good.signature(), null),
                new Rpc.Message("t", good.data(), good.from(), good.seqno(), other, null),
                new Rpc.Message("t", good.data(), good.from(), good.seqno(), null, null),
                new Rpc.Message("t", good.data(), null, good.seqno(), good.signature(), null),
                new Rpc.Message("t", good.data(), good.from(), null, good.signature(), null))) {
            assertFalse(Signatures.verify(changed, new KeyCache()), changed::toString);
        }
    }

    @Test
    void theKeyFieldIsAddedIfItFits() {
        int limit = 1000;
        Rpc.Message keyed = Signatures.withKey(good, alice.peerId(), limit);
        assertEquals(with(good, good.signature(), PublicKey.inlinedIn(alice.peerId())), keyed);
        assertSame(good, Signatures.withKey(good, alice.peerId(), RpcCodec.size(keyed) - 1));
    }

    @Test
    void theKeyFieldMustBeTheAuthors() {
        Bytes forged = Bytes.of(mallory.sign(Signatures.signed(good)));
        assertTrue(
                Signatures.verify(with(good, good.signature(), PublicKey.inlinedIn(alice.peerId())), new KeyCache()));
        assertFalse(Signatures.verify(with(good, forged, PublicKey.inlinedIn(mallory.peerId())), new KeyCache()));
    }

    @Test
    void aRememberedKeyVouchesForNoOtherAuthorOrKeyField() {
        KeyCache keys = new KeyCache();
        assertTrue(Signatures.verify(good, keys));
        assertTrue(Signatures.verify(Signatures.sign(mallory, "t", Bytes.EMPTY, 1), keys));

        Bytes forged = Bytes.of(mallory.sign(Signatures.signed(good)));
        Bytes mallorys = PublicKey.inlinedIn(mallory.peerId());
        assertFalse(Signatures.verify(with(good, forged, mallorys), keys));
        assertFalse(Signatures.verify(with(good, forged, null), keys));
        assertFalse(Signatures.verify(with(good, good.signature(), mallorys), keys));
    }

    @Test
    void theKeyThatWasUnusedForLongestIsForgotten() throws IOException {
        KeyCache keys = new KeyCache();
        Bytes busy = PublicKey.inlinedIn(alice.peerId());
        Bytes idle = PublicKey.inlinedIn(mallory.peerId());
        PublicKey kept = keys.decode(busy);
        PublicKey forgotten = keys.decode(idle);
        for (int i = 1; i < KeyCache.MAX_KEYS; i++) {
            assertSame(kept, keys.decode(busy));
            byte[] seed = ByteBuffer.allocate(32).putInt(i).array();
            keys.decode(PublicKey.inlinedIn(Identity.fromSeed(seed).peerId()));
        }
        assertSame(kept, keys.decode(busy));
        assertNotSame(forgotten, keys.decode(idle));
    }

    @ParameterizedTest
    @CsvSource({"RSA, 2048, RSA", "EC, 256, ECDSA", "EC, 384, ECDSA", "EC, 521, ECDSA"})
    void signaturesOfTheJdkAreChecked(String algorithm, int bits, EncodedKey.Type type) throws Exception {
        KeyPair pair = generate(algorithm, bits);
        Bytes key = new EncodedKey(type, Bytes.of(pair.getPublic().getEncoded())).encode();
        Rpc.Message bare = new Rpc.Message("t", null, PublicKey.peerIdOf(key).bytes(), good.seqno(), null, null);
        Signature signer = Signature.getInstance("SHA256with" + type);
        signer.initSign(pair.getPrivate());
        signer.update(Signatures.signed(bare));
        byte[] signature = signer.sign();

        assertTrue(Signatures.verify(with(bare, Bytes.of(signature), key), new KeyCache()));
        assertFalse(Signatures.verify(with(bare, Bytes.of(signature), null), new KeyCache()));
        assertFalse(Signatures.verify(
                with(bare, Bytes.of(HexFormat.of().parseHex("3006020100020100")), key), new KeyCache()));
        signature[signature.length - 1] ^= 1;
        assertFalse(Signatures.verify(with(bare, Bytes.of(signature), key), new KeyCache()));
    }

    @Test
    void aShortRsaKeyIsRefused() throws Exception {
        Bytes key = new EncodedKey(
                        EncodedKey.Type.RSA,
                        Bytes.of(generate("RSA", 512).getPublic().getEncoded()))
                .encode();
        assertEquals(
                "an RSA key has 512 bits, and must have 2048 to 8192",
                assertThrows(IOException.class, () -> PublicKey.decode(key)).getMessage());
    }

    @Test
    void aRecordOpensOnlyIfItsOwnPeerSignedJustThat() {
        PeerRecord record = new PeerRecord(alice.peerId(), -1, List.of(Multiaddr.parse("/ip4/192.0.2.1/tcp/1")));
        Bytes envelope = record.seal(alice);

        assertEquals(Optional.of(record), PeerRecord.open(envelope));
        assertEquals(Optional.empty(), PeerRecord.open(record.seal(mallory)));
        for (int i = 0; i < envelope.length(); i++) {
            byte[] changed = envelope.toArray();
            changed[i] ^= 1;
            assertEquals(Optional.empty(), PeerRecord.open(Bytes.of(changed)), "byte " + i);
        }
    }

    @Test
    void aProofOfOneNoiseKeyIsNoneOfAnother() {
        byte[] proof = End.local(1, false).proof();
        String message = assertThrows(IOException.class, () -> LocalPeer.proven(proof, new byte[32]))
                .getMessage();
        assertTrue(message.endsWith("its signature is wrong"), message);
    }

    private static KeyPair generate(String algorithm, int bits) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        return generator.generateKeyPair();
    }

    private static Rpc.Message with(Rpc.Message message, Bytes signature, Bytes key) {
        return new Rpc.Message(message.topic(), message.data(), message.from(), message.seqno(), signature, key);
    }
}
