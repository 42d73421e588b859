package dev.hearsay.wire;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.Consumer;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The encryption layer, AES-GCM: a version, a nonce of 12 random bytes, the ciphertext, a tag of 16 bytes. Version 1 is
 * what is sent; version 0, of old senders, pads the plaintext. Nothing protects against replay (memberlist's
 * {@code encryptPayload}); random nonces are safe for some 2^32 messages under one key.
 *
 * <p>Keeps a cipher for each key, because changing a cipher's key repeats the key expansion. Not thread-safe.
 */
final class Encryption {
    /** The bytes that encryption adds to a plaintext. */
    static final int OVERHEAD = 1 + 12 + 16;
    /** Returned instead of a length when no key decrypts the bytes. */
    static final int NO_KEY_FITS = -1;
    /** memberlist's text for that. */
    static final String NO_KEY_FITS_TEXT = "No installed keys could decrypt the message";

    /** What comes before the ciphertext. */
    static final int HEAD = 1 + 12;

    private static final int NONCE = 12;
    private static final int TAG = 16;
    private static final int PADDED = 0;
    private static final int UNPADDED = 1;
    private static final int MAX_PADDING = 16;

    /** Fills an array with a nonce that was never used under the key: random in production, fixed in tests. */
    private final Consumer<byte[]> nonces;

    private final byte[] nonce = new byte[NONCE];

    /** The keyring seen last, and its keys with their ciphers. */
    private @Nullable Keyring keyring;

    private List<Key> keys = List.of();

    private record Key(SecretKeySpec secret, Cipher cipher) {
        static Key of(GossipKey key) {
            try {
                return new Key(new SecretKeySpec(key.secret(), "AES"), Cipher.getInstance("AES/GCM/NoPadding"));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("this JVM has no AES-GCM cipher", e);
            }
        }
    }

    /** Takes nonces from the system's secure random source. */
    Encryption() {
        this(new SecureRandom()::nextBytes);
    }

    Encryption(Consumer<byte[]> nonces) {
        this.nonces = nonces;
    }

    /**
     * Returns whether the bytes may be an encrypted packet: they begin with an encryption version, and are long enough.
     * A ping or an indirect ping may pass this test too.
     */
    static boolean possible(byte[] source, int from, int to) {
        return to - from >= OVERHEAD && (source[from] == PADDED || source[from] == UNPADDED);
    }

    /**
     * Encrypts in place with the primary key. The plaintext begins {@link #HEAD} bytes after the start, and is followed
     * by room for the tag. The header, which may be empty, and the label are authenticated with it.
     *
     * @return the position after the tag
     */
    int encrypt(Keyring with, byte[] bytes, int start, int end, int headerLength, byte[] label) {
        use(with);
        nonces.accept(nonce);
        bytes[start] = UNPADDED;
        System.arraycopy(nonce, 0, bytes, start + 1, NONCE);
        try {
            Cipher aes = begin(Cipher.ENCRYPT_MODE, keys.get(0), bytes, start, headerLength, label);
            int plain = start + HEAD;
            return plain + aes.doFinal(bytes, plain, end - plain, bytes, plain);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM cannot encrypt", e);
        }
    }

    /**
     * Decrypts bytes that have passed {@link #possible}, with whichever key fits. The header in front of the bytes,
     * which may be empty, and the label were authenticated with them.
     *
     * @param target gets the plaintext from its start; has room for as many bytes as there are
     * @return the length of the plaintext, or {@link #NO_KEY_FITS}: encrypted with another key, or changed on the way
     * @throws WireException if a key fits and the plaintext is not in the form of its version
     */
    int decrypt(Keyring with, byte[] bytes, int start, int end, int headerLength, byte[] label, byte[] target)
            throws WireException {
        use(with);
        System.arraycopy(bytes, start + 1, nonce, 0, NONCE);
        for (Key key : keys) {
            try {
                Cipher aes = begin(Cipher.DECRYPT_MODE, key, bytes, start, headerLength, label);
                int length = aes.doFinal(bytes, start + HEAD, end - start - HEAD, target, 0);
                return bytes[start] == PADDED ? withoutPadding(target, length) : length;
            } catch (AEADBadTagException e) {
                // Not this key.
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("AES-GCM cannot decrypt", e);
            }
        }
        return NO_KEY_FITS;
    }

    /** PKCS #7: each of the 1 to 16 bytes added tells how many they are. */
    private static int withoutPadding(byte[] plain, int length) throws WireException {
        int padding = length == 0 ? 0 : plain[length - 1];
        if (padding < 1 || padding > Math.min(length, MAX_PADDING)) {
            throw new WireException(DropReason.MALFORMED, "the plaintext does not end in a padding");
        }
        return length - padding;
    }

    @SuppressWarnings("ReferenceEquality") // An equal keyring in another object only costs new ciphers once.
    private void use(Keyring with) {
        if (with != keyring) {
            keyring = with;
            keys = with.keys().stream().map(Key::of).toList();
        }
    }

    private Cipher begin(int mode, Key key, byte[] bytes, int start, int headerLength, byte[] label)
            throws GeneralSecurityException {
        Cipher cipher = key.cipher();
        cipher.init(mode, key.secret(), new GCMParameterSpec(8 * TAG, nonce));
        if (headerLength > 0) {
            cipher.updateAAD(bytes, start - headerLength, headerLength);
        }
        if (label.length > 0) {
            cipher.updateAAD(label);
        }
        return cipher;
    }
}
