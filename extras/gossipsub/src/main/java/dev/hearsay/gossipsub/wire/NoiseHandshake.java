package dev.hearsay.gossipsub.wire;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.hearsay.wire.Sha256;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.math.ec.rfc7748.X25519;
import org.jspecify.annotations.Nullable;

/**
 * The handshake {@code Noise_XX_25519_ChaChaPoly_SHA256}, by revision 34 of the Noise specification. The caller calls
 * {@link #write} and {@link #read} in turn, three calls in all:
 *
 * <pre>
 * -&gt; e
 * &lt;- e, ee, s, es
 * -&gt; s, se
 * </pre>
 */
final class NoiseHandshake {
    static final int KEY_BYTES = 32;

    private final boolean initiator;
    private final byte[] staticKey;
    private final byte[] ephemeralKey;
    private byte[] remoteStatic = {};
    private byte[] remoteEphemeral = {};

    /** The protocol's name has just the length of a hash, so it is not hashed. */
    private byte[] hash = "Noise_XX_25519_ChaChaPoly_SHA256".getBytes(US_ASCII);

    private byte[] chainingKey = hash;
    private @Nullable NoiseCipher cipher;
    private int messages;

    /** Both keys are private X25519 keys. The ephemeral one must be random, and never used again. */
    NoiseHandshake(boolean initiator, byte[] prologue, byte[] staticKey, byte[] ephemeralKey) {
        this.initiator = initiator;
        this.staticKey = staticKey;
        this.ephemeralKey = ephemeralKey;
        mixHash(prologue);
    }

    static byte[] publicKey(byte[] privateKey) {
        byte[] key = new byte[KEY_BYTES];
        X25519.generatePublicKey(privateKey, 0, key, 0);
        return key;
    }

    /** Returns how many of the three messages have been written or read. */
    int messages() {
        return messages;
    }

    /** Returns the next message. */
    byte[] write(byte[] payload) throws WireException {
        Buffer out = new Buffer();
        if (messages < 2) {
            out.write(mixHash(publicKey(ephemeralKey)));
        }
        if (messages == 1) {
            mixKey(ephemeralKey, remoteEphemeral);
        }
        if (messages > 0) {
            out.write(encryptAndHash(publicKey(staticKey)));
            mixKey(staticKey, remoteEphemeral);
        }
        out.write(encryptAndHash(payload));
        messages++;
        return out.take(out.size());
    }

    /** Reads the next message, and returns its payload. */
    byte[] read(byte[] message) throws WireException {
        Buffer in = Buffer.wrap(message);
        if (messages < 2) {
            remoteEphemeral = mixHash(take(in, KEY_BYTES));
        }
        if (messages == 1) {
            mixKey(ephemeralKey, remoteEphemeral);
        }
        if (messages > 0) {
            remoteStatic = decryptAndHash(take(in, KEY_BYTES + NoiseCipher.TAG_BYTES));
            mixKey(ephemeralKey, remoteStatic);
        }
        messages++;
        return decryptAndHash(in.take(in.size()));
    }

    /** Returns the other side's static public key, once its message has been read. */
    byte[] remoteStatic() {
        return remoteStatic;
    }

    /** Returns the cipher for what we send, or for what we receive. Call it once for each, after the third message. */
    NoiseCipher split(boolean sending) {
        return new NoiseCipher(hkdf(NoiseCipher.NO_DATA)[sending == initiator ? 0 : 1]);
    }

    private static byte[] take(Buffer in, int length) throws WireException {
        if (in.size() < length) {
            throw new WireException("a message of the Noise handshake is too short");
        }
        return in.take(length);
    }

    private byte[] encryptAndHash(byte[] plaintext) {
        if (cipher == null) {
            return mixHash(plaintext);
        }
        Buffer out = new Buffer();
        cipher.encrypt(hash, Buffer.wrap(plaintext), out);
        return mixHash(out.take(out.size()));
    }

    private byte[] decryptAndHash(byte[] ciphertext) throws WireException {
        if (cipher == null) {
            return mixHash(ciphertext);
        }
        Buffer out = new Buffer();
        cipher.decrypt(hash, Buffer.wrap(ciphertext), ciphertext.length, out);
        mixHash(ciphertext);
        return out.take(out.size());
    }

    private byte[] mixHash(byte[] data) {
        MessageDigest digest = Sha256.newDigest();
        digest.update(hash);
        hash = digest.digest(data);
        return data;
    }

    private void mixKey(byte[] privateKey, byte[] publicKey) throws WireException {
        byte[] secret = new byte[KEY_BYTES];
        if (!X25519.calculateAgreement(privateKey, 0, publicKey, 0, secret, 0)) {
            throw new WireException("the peer's Noise key has low order");
        }
        byte[][] keys = hkdf(secret);
        chainingKey = keys[0];
        cipher = new NoiseCipher(keys[1]);
    }

    private byte[][] hkdf(byte[] material) {
        try {
            Mac hmac = Mac.getInstance("HmacSHA256");
            hmac.init(new SecretKeySpec(chainingKey, "HmacSHA256"));
            hmac.init(new SecretKeySpec(hmac.doFinal(material), "HmacSHA256"));
            byte[] first = hmac.doFinal(new byte[] {1});
            hmac.update(first);
            return new byte[][] {first, hmac.doFinal(new byte[] {2})};
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM lacks HMAC-SHA256", e);
        }
    }
}
