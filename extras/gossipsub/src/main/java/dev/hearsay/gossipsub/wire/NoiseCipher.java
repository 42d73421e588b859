package dev.hearsay.gossipsub.wire;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.GeneralSecurityException;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Noise's CipherState with ChaCha20-Poly1305: a key for one direction, and a counter as the nonce. */
final class NoiseCipher {
    static final int TAG_BYTES = 16;
    /** A record's length has 16 bits, and includes the tag. */
    static final int MAX_PLAINTEXT_BYTES = 65_535 - TAG_BYTES;

    static final byte[] NO_DATA = {};

    private final SecretKeySpec key;
    private final Cipher cipher;
    private final ByteBuffer nonce = ByteBuffer.allocate(12).order(ByteOrder.LITTLE_ENDIAN);
    private long counter;

    NoiseCipher(byte[] key) {
        this.key = new SecretKeySpec(key, "ChaCha20");
        try {
            cipher = Cipher.getInstance("ChaCha20-Poly1305");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM lacks ChaCha20-Poly1305", e);
        }
    }

    /** Encrypts all of {@code in}, and appends it and its tag to {@code out}. */
    void encrypt(byte[] associated, Buffer in, Buffer out) {
        try {
            apply(Cipher.ENCRYPT_MODE, associated, in, in.size(), out, in.size() + TAG_BYTES);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("encryption failed", e);
        }
    }

    /** Decrypts the first {@code length} bytes of {@code in}, tag included, and appends the result to {@code out}. */
    void decrypt(byte[] associated, Buffer in, int length, Buffer out) throws WireException {
        if (length < TAG_BYTES || length > in.size()) {
            throw new WireException("a Noise message is too short");
        }
        try {
            apply(Cipher.DECRYPT_MODE, associated, in, length, out, length - TAG_BYTES);
        } catch (AEADBadTagException e) {
            throw new WireException("a Noise message was changed on its way, or has the wrong key");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("decryption failed", e);
        }
    }

    private void apply(int mode, byte[] associated, Buffer in, int length, Buffer out, int resultLength)
            throws GeneralSecurityException {
        cipher.init(mode, key, new IvParameterSpec(nonce.putLong(4, counter++).array()));
        cipher.updateAAD(associated);
        int at = out.extend(resultLength);
        cipher.doFinal(in.array(), in.start(), length, out.array(), at);
        in.skip(length);
    }
}
