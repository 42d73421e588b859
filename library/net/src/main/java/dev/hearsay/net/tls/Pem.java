package dev.hearsay.net.tls;

import dev.hearsay.node.text.UnicodeText;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.CharConversionException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads PEM (RFC 7468). The JDK reads only PKCS#8 keys, so those in PKCS#1 and SEC1 are wrapped first. */
final class Pem {
    private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 ]{1,40})-----");

    private Pem() {}

    private record Block(String label, String body) {
        byte[] bytes() {
            return Base64.getDecoder().decode(body.replaceAll("\\s", ""));
        }
    }

    /** Returns the certificates in order; at least one. */
    static List<X509Certificate> certificates(byte[] file) throws CertificateException {
        List<X509Certificate> found = new ArrayList<>();
        for (Block block : blocks(file)) {
            if (block.label().equals("CERTIFICATE")) {
                try {
                    found.add((X509Certificate) CertificateFactory.getInstance("X.509")
                            .generateCertificate(new ByteArrayInputStream(block.bytes())));
                } catch (CertificateException | IllegalArgumentException e) {
                    throw new CertificateException("certificate " + (found.size() + 1) + " is damaged", e);
                }
            } else if (!block.label().endsWith("PRIVATE KEY") && !block.label().endsWith("PARAMETERS")) {
                throw new CertificateException("the block " + block.label() + " is not supported: remove it");
            }
        }
        if (found.isEmpty()) {
            throw new CertificateException("no block begins with -----BEGIN CERTIFICATE-----");
        }
        return found;
    }

    /** Returns the file's only key, which must be of the certificate's algorithm. */
    static PrivateKey key(byte[] file, X509Certificate certificate) throws CertificateException {
        List<Block> keys = blocks(file).stream()
                .filter(block -> block.label().endsWith("PRIVATE KEY"))
                .toList();
        if (keys.size() != 1) {
            throw new CertificateException("the key file has " + keys.size() + " private keys, and must have one");
        }
        Block key = keys.get(0);
        if (key.label().startsWith("ENCRYPTED") || key.body().contains("Proc-Type:")) {
            throw new CertificateException("the key is encrypted: decrypt it with 'openssl pkey', or use PKCS#12");
        }
        String algorithm = certificate.getPublicKey().getAlgorithm();
        try {
            byte[] pkcs8 = key.label().equals("PRIVATE KEY")
                    ? key.bytes()
                    : wrap(key.bytes(), certificate.getPublicKey().getEncoded());
            return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new CertificateException("the key is damaged, or is not the certificate's " + algorithm + " key", e);
        }
    }

    /** PKCS#8 is a sequence of the number 0, the algorithm and the key. A public key begins with the same algorithm. */
    private static byte[] wrap(byte[] key, byte[] publicKey) {
        int start = publicKey[1] < 0 ? 2 + (publicKey[1] & 0x7F) : 2;
        ByteArrayOutputStream fields = new ByteArrayOutputStream();
        fields.writeBytes(der(0x02, new byte[] {0}));
        fields.write(publicKey, start, 2 + publicKey[start + 1]);
        fields.writeBytes(der(0x04, key));
        return der(0x30, fields.toByteArray());
    }

    private static byte[] der(int tag, byte[] value) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (value.length > 0xFF) {
            out.write(0x82);
            out.write(value.length >> 8);
        } else if (value.length > 0x7F) {
            out.write(0x81);
        }
        out.write(value.length);
        out.writeBytes(value);
        return out.toByteArray();
    }

    private static List<Block> blocks(byte[] file) throws CertificateException {
        String text;
        try {
            text = UnicodeText.decode(file);
        } catch (CharConversionException e) {
            throw new CertificateException("PEM is text, also around its blocks, but " + e.getMessage(), e);
        }
        List<Block> blocks = new ArrayList<>();
        Matcher begin = BEGIN.matcher(text);
        for (int end = 0; begin.find(end); ) {
            end = text.indexOf("-----END " + begin.group(1) + "-----", begin.end());
            if (end < 0) {
                throw new CertificateException("the block " + begin.group(1) + " in line "
                        + text.substring(0, begin.end()).lines().count() + " has no end");
            }
            blocks.add(new Block(begin.group(1), text.substring(begin.end(), end)));
        }
        return blocks;
    }
}
