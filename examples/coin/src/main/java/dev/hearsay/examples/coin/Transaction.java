package dev.hearsay.examples.coin;

import dev.hearsay.core.Bytes;
import java.nio.ByteBuffer;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/**
 * Spends a whole coin, and makes a new one whose name is the transaction's hash.
 *
 * @param coin what is spent
 * @param from its owner's key
 * @param to the new owner's key
 * @param signature the owner's, over the other three
 */
record Transaction(Bytes coin, Bytes from, Bytes to, Bytes signature) {
    static final int BYTES = 3 * Hashes.BYTES + Ed25519.SIGNATURE_SIZE;

    static Transaction read(ByteBuffer in) {
        return new Transaction(
                Hashes.read(in, Hashes.BYTES),
                Hashes.read(in, Hashes.BYTES),
                Hashes.read(in, Hashes.BYTES),
                Hashes.read(in, Ed25519.SIGNATURE_SIZE));
    }

    static byte[] signedPart(Bytes coin, Bytes from, Bytes to) {
        return ByteBuffer.allocate(3 * Hashes.BYTES)
                .put(coin.toArray())
                .put(from.toArray())
                .put(to.toArray())
                .array();
    }

    byte[] bytes() {
        return ByteBuffer.allocate(BYTES)
                .put(signedPart(coin, from, to))
                .put(signature.toArray())
                .array();
    }

    Bytes hash() {
        return Hashes.of(bytes());
    }

    boolean isSigned() {
        byte[] signed = signedPart(coin, from, to);
        return Ed25519.verify(signature.toArray(), 0, from.toArray(), 0, signed, 0, signed.length);
    }
}
