package dev.hearsay.examples.coin;

import dev.hearsay.core.Bytes;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** SHA-256, and the fields of 32 bytes that hashes and keys are. */
final class Hashes {
    static final int BYTES = 32;

    private Hashes() {}

    static Bytes of(byte[] data) {
        try {
            return Bytes.adopt(MessageDigest.getInstance("SHA-256").digest(data));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    static Bytes read(ByteBuffer in, int length) {
        byte[] field = new byte[length];
        in.get(field);
        return Bytes.adopt(field);
    }
}
