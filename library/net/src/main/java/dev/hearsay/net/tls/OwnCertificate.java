package dev.hearsay.net.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;

/** A private key with its chain, which begins with the key's certificate. */
public record OwnCertificate(PrivateKey key, List<X509Certificate> chain) {
    /** Takes both from a key store's entry. */
    public static OwnCertificate of(KeyStore.PrivateKeyEntry entry) {
        return new OwnCertificate(
                entry.getPrivateKey(),
                Stream.of(entry.getCertificateChain())
                        .map(X509Certificate.class::cast)
                        .toList());
    }

    /** Throws unless the key belongs to the certificate. */
    void checkKey() throws GeneralSecurityException {
        Signature signature = Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    case "EdDSA", "Ed25519", "Ed448" -> "EdDSA";
                    default ->
                        throw new CertificateException(
                                "the key is for " + key.getAlgorithm() + ": use RSA, ECDSA or EdDSA");
                });
        signature.initSign(key);
        signature.update((byte) 0);
        byte[] signed = signature.sign();
        signature.initVerify(chain.get(0).getPublicKey());
        signature.update((byte) 0);
        if (!signature.verify(signed)) {
            throw new CertificateException("the key does not belong to the first certificate");
        }
    }

    KeyManager[] managers() throws GeneralSecurityException, IOException {
        // It stays in memory, where PKCS#12 would spend 10,000 rounds of hashing for nothing.
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("own", key, new char[0], chain.toArray(new X509Certificate[0]));
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, new char[0]);
        return factory.getKeyManagers();
    }

    /** Omits the key. */
    @Override
    public String toString() {
        return NamePatterns.describe(chain.get(0));
    }
}
