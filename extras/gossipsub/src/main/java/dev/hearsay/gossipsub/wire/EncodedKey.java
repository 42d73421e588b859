package dev.hearsay.gossipsub.wire;

import dev.hearsay.core.Bytes;
import java.io.IOException;

/**
 * A public or private key as libp2p's peer-ids specification encodes it.
 *
 * @param type the algorithm
 * @param data the key, in the algorithm's own format
 */
public record EncodedKey(Type type, Bytes data) {
    /** The algorithms, in the order of their numbers on the wire. */
    public enum Type {
        RSA,
        ED25519,
        SECP256K1,
        ECDSA
    }

    /** Reads a key. Only the deterministic encoding is accepted, so that one key has one peer id. */
    public static EncodedKey decode(Bytes bytes) throws IOException {
        ProtoReader in = new ProtoReader(bytes.toArray());
        long type = in.next() ? in.number() : -1;
        if (type >= 0 && type < Type.values().length && in.next()) {
            EncodedKey key = new EncodedKey(Type.values()[(int) type], in.bytes());
            if (key.encode().equals(bytes)) {
                return key;
            }
        }
        throw new WireException("a key is malformed, or of an unknown kind");
    }

    public Bytes encode() {
        return Bytes.adopt(
                new ProtoWriter().number(1, type.ordinal()).bytes(2, data).toArray());
    }
}
