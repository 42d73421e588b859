package dev.hearsay.examples.coin;

import dev.hearsay.core.Bytes;
import java.nio.charset.StandardCharsets;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/** The key that owns coins. It has nothing to do with a peer's identity, so gossip does not reveal who pays. */
final class Wallet {
    final Bytes address;
    private final byte[] secret;

    /** Derives the key from a name, which is good enough for play money. */
    Wallet(String name) {
        secret = Hashes.of(name.getBytes(StandardCharsets.UTF_8)).toArray();
        byte[] key = new byte[Ed25519.PUBLIC_KEY_SIZE];
        Ed25519.generatePublicKey(secret, 0, key, 0);
        address = Bytes.adopt(key);
    }

    Transaction pay(Bytes coin, Bytes to) {
        byte[] signed = Transaction.signedPart(coin, address, to);
        byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
        Ed25519.sign(secret, 0, signed, 0, signed.length, signature, 0);
        return new Transaction(coin, address, to, Bytes.adopt(signature));
    }
}
