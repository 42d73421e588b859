package dev.hearsay.wire;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * AES-GCM for one direction of one link. The key is derived from a gossip key and both sides' salts, and the nonce is the record's number. A
 * record therefore fits only its own place, and heavy traffic does not use up the gossip key's random nonces. Not thread-safe.
 */
final class LinkCipher {
    static final int TAG_BYTES = 16;

    private static final String AES_GCM = "AES/GCM/NoPadding";

    /** A derived key protects 2^20 records, about 64 GiB at most. */
    private static final int EPOCH_BITS = 20;

    /** A record of this size counts as large. */
    private static final int LARGE_BYTES = 16 << 10;

    private static final int BLOCK_BYTES = 16;

    /** See {@link #warmUp}. Their product is about twice the calls after which HotSpot optimizes a method. */
    private static final int WARM_UP_RECORDS = 128;

    private static final int WARM_UP_CALLS = 256;

    private final byte[] context;
    private @Nullable Derived current;
    private int warmUps;

    /** The JDK's cipher is up to a fifth faster on arrays than on direct buffers. */
    private byte[] work = {};

    private record Derived(GossipKey from, long epoch, SecretKeySpec key, Cipher aes) {
        Cipher begin(int mode, long number) throws GeneralSecurityException {
            aes.init(mode, key, nonce(number));
            return aes;
        }
    }

    /** @param context differs for each link and direction */
    LinkCipher(byte[] context) {
        this.context = context;
    }

    /** Encrypts in place. The buffer ends with room for the tag. */
    void encrypt(GossipKey key, long number, ByteBuffer content) {
        int length = content.limit() - TAG_BYTES;
        prepare(content.limit());
        content.get(0, work, 0, length);
        try {
            derive(key, number).begin(Cipher.ENCRYPT_MODE, number).doFinal(work, 0, length, work);
            content.put(0, work, 0, content.limit());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM cannot encrypt", e);
        }
    }

    /** Returns the plaintext, which is valid until the next call. */
    ByteBuffer decrypt(Keyring keyring, long number, ByteBuffer sealed) throws WireException {
        prepare(sealed.remaining());
        ByteBuffer plain = ByteBuffer.wrap(work);
        List<GossipKey> keys = keyring.keys();
        int last = current == null ? 0 : Math.max(0, keys.indexOf(current.from()));
        for (int i = 0; i < keys.size() && sealed.remaining() >= TAG_BYTES; i++) {
            try {
                derive(keys.get((last + i) % keys.size()), number)
                        .begin(Cipher.DECRYPT_MODE, number)
                        .doFinal(sealed.slice(), plain.clear());
                return plain.flip();
            } catch (AEADBadTagException e) {
                // The sender may have switched to the next key.
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("AES-GCM cannot decrypt", e);
            }
        }
        throw new WireException(DropReason.NOT_DECRYPTED, Encryption.NO_KEY_FITS_TEXT);
    }

    private void prepare(int bytes) {
        if (work.length < bytes) {
            work = new byte[bytes];
        }
        if (bytes >= LARGE_BYTES && warmUps < WARM_UP_RECORDS) {
            warmUps++;
            warmUp();
        }
    }

    /**
     * Encrypts nothing of value, in many short calls. HotSpot uses the processor's instructions for AES-GCM only after
     * thousands of calls, however long each is. Large records alone would be 40 times slower for the first 100 MB and more.
     */
    private static void warmUp() {
        byte[] block = new byte[BLOCK_BYTES];
        try {
            Cipher idle = Cipher.getInstance(AES_GCM);
            idle.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(block, "AES"), nonce(0));
            for (int i = 0; i < WARM_UP_CALLS; i++) {
                idle.update(block);
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM cannot encrypt", e);
        }
    }

    private static GCMParameterSpec nonce(long number) {
        return new GCMParameterSpec(
                8 * TAG_BYTES, ByteBuffer.allocate(12).putLong(4, number).array());
    }

    private Derived derive(GossipKey key, long number) throws GeneralSecurityException {
        long epoch = number >>> EPOCH_BITS;
        if (current == null || current.epoch() != epoch || !current.from().equals(key)) {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key.secret(), "HmacSHA256"));
            mac.update(context);
            byte[] secret =
                    mac.doFinal(ByteBuffer.allocate(Long.BYTES).putLong(epoch).array());
            current = new Derived(
                    key, epoch, new SecretKeySpec(secret, 0, key.secret().length, "AES"), Cipher.getInstance(AES_GCM));
        }
        return current;
    }
}
