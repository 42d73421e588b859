package dev.hearsay.gossipsub.wire;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.wire.Sha256;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.StandardDSAEncoding;
import org.bouncycastle.math.ec.ECPoint;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/** Another peer's key, of any of libp2p's four kinds. Thread-safe. */
public final class PublicKey {
    /** An RSA key of {@link #MAX_RSA_BITS} takes about 1,070. */
    private static final int MAX_BYTES = 2_048;
    /** The range of go-libp2p. Shorter keys can be broken, and longer ones cost too much to check. */
    private static final int MIN_RSA_BITS = 2_048;

    private static final int MAX_RSA_BITS = 8_192;
    private static final int MAX_RSA_EXPONENT_BITS = 32;
    /** A signature on P-521 takes up to 139. */
    private static final int MAX_ECDSA_SIGNATURE_BYTES = 140;

    private static final int MAX_INLINE_BYTES = 42;

    @FunctionalInterface
    private interface Verifier {
        boolean verify(byte[] data, byte[] signature) throws GeneralSecurityException, IOException;
    }

    private final PeerId peerId;
    private final Verifier verifier;

    private PublicKey(PeerId peerId, Verifier verifier) {
        this.peerId = peerId;
        this.verifier = verifier;
    }

    /** Reads an {@link EncodedKey}, and fails if it is malformed or weak. */
    public static PublicKey decode(Bytes encoded) throws IOException {
        if (encoded.length() > MAX_BYTES) {
            throw new WireException("a key has " + encoded.length() + " bytes, and the limit is " + MAX_BYTES);
        }
        EncodedKey key = EncodedKey.decode(encoded);
        byte[] data = key.data().toArray();
        try {
            Verifier verifier = switch (key.type()) {
                case ED25519 -> ed25519(data);
                case SECP256K1 -> secp256k1(data);
                case ECDSA -> ecdsa(data);
                case RSA -> rsa(data);
            };
            return new PublicKey(peerIdOf(encoded), verifier);
        } catch (GeneralSecurityException | RuntimeException e) {
            // The libraries report malformed input with unchecked exceptions of several kinds.
            throw new WireException("a key of the kind " + key.type() + " is malformed");
        }
    }

    /** Returns the id of the peer that has an encoded public key. */
    public static PeerId peerIdOf(Bytes encoded) {
        boolean inline = encoded.length() <= MAX_INLINE_BYTES;
        Buffer multihash = new Buffer();
        multihash.writeByte(inline ? 0 : 0x12);
        multihash.writeFrame(inline ? encoded.toArray() : Sha256.of(encoded.toArray()));
        return PeerId.fromBytes(Bytes.adopt(multihash.take(multihash.size())));
    }

    /** Returns the encoded key that an id contains, or no bytes if the id is a hash. */
    static Bytes inlinedIn(PeerId id) {
        byte[] multihash = id.bytes().toArray();
        return multihash[0] == 0 ? Bytes.adopt(Arrays.copyOfRange(multihash, 2, multihash.length)) : Bytes.EMPTY;
    }

    public PeerId peerId() {
        return peerId;
    }

    /** Returns whether the signature is this key's over the data. Never throws. */
    public boolean verify(byte[] data, byte[] signature) {
        try {
            return verifier.verify(data, signature);
        } catch (GeneralSecurityException | IOException | RuntimeException e) {
            return false;
        }
    }

    private static Verifier ed25519(byte[] key) throws WireException {
        Ed25519.PublicPoint point =
                key.length == Ed25519.PUBLIC_KEY_SIZE ? Ed25519.validatePublicKeyPartialExport(key, 0) : null;
        if (point == null) {
            throw new WireException("an Ed25519 key is malformed");
        }
        return (data, signature) ->
                signature.length == Ed25519.SIGNATURE_SIZE && Ed25519.verify(signature, 0, point, data, 0, data.length);
    }

    private static Verifier secp256k1(byte[] key) throws WireException {
        if (key.length != 33) {
            throw new WireException("a secp256k1 key is not compressed");
        }
        X9ECParameters curve = CustomNamedCurves.getByName("secp256k1");
        return onCurve(curve, curve.getCurve().decodePoint(key));
    }

    /** The JDK only parses the key: its ECDSA is slow. */
    private static Verifier ecdsa(byte[] encoded) throws GeneralSecurityException, WireException {
        ECPublicKey key = (ECPublicKey) KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(encoded));
        X9ECParameters curve = CustomNamedCurves.getByName(
                "secp" + key.getParams().getCurve().getField().getFieldSize() + "r1");
        if (curve == null) {
            throw new WireException("an ECDSA key is on an unknown curve");
        }
        return onCurve(
                curve,
                curve.getCurve()
                        .validatePoint(key.getW().getAffineX(), key.getW().getAffineY()));
    }

    private static Verifier onCurve(X9ECParameters curve, ECPoint point) {
        ECPublicKeyParameters key = new ECPublicKeyParameters(point, new ECDomainParameters(curve));
        return (data, signature) -> {
            if (signature.length > MAX_ECDSA_SIGNATURE_BYTES) {
                return false;
            }
            BigInteger[] rs = StandardDSAEncoding.INSTANCE.decode(curve.getN(), signature);
            ECDSASigner signer = new ECDSASigner();
            signer.init(false, key);
            return signer.verifySignature(Sha256.of(data), rs[0], rs[1]);
        };
    }

    private static Verifier rsa(byte[] encoded) throws GeneralSecurityException, WireException {
        RSAPublicKey key = (RSAPublicKey) KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(encoded));
        int bits = key.getModulus().bitLength();
        if (bits < MIN_RSA_BITS || bits > MAX_RSA_BITS) {
            throw new WireException(
                    "an RSA key has " + bits + " bits, and must have " + MIN_RSA_BITS + " to " + MAX_RSA_BITS);
        }
        if (key.getPublicExponent().bitLength() > MAX_RSA_EXPONENT_BITS) {
            throw new WireException("an RSA key's exponent has more than " + MAX_RSA_EXPONENT_BITS + " bits");
        }
        return (data, signature) -> {
            Signature check = Signature.getInstance("SHA256withRSA");
            check.initVerify(key);
            check.update(data);
            return check.verify(signature);
        };
    }
}
