package dev.hearsay.libp2p;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.wire.EncodedKey;
import dev.hearsay.gossipsub.wire.PublicKey;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.interfaces.ECPrivateKey;
import java.util.HexFormat;

/** A key pair, as libp2p encodes it. */
record Key(Bytes privateKey, Bytes publicKey) {
    /** Returns a new key on P-256. js-libp2p encodes such a public key in a way of its own. */
    static Key ecdsa() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        KeyPair pair = generator.generateKeyPair();
        // RFC 5915: version, secret and curve.
        String der = "30310201010420%064xa00a06082a8648ce3d030107".formatted(((ECPrivateKey) pair.getPrivate()).getS());
        return new Key(
                new EncodedKey(EncodedKey.Type.ECDSA, Bytes.of(HexFormat.of().parseHex(der))).encode(),
                new EncodedKey(EncodedKey.Type.ECDSA, Bytes.of(pair.getPublic().getEncoded())).encode());
    }

    PeerId id() {
        return PublicKey.peerIdOf(publicKey);
    }
}
