package dev.hearsay.net.tls;

import dev.hearsay.core.Bytes;
import dev.hearsay.node.file.FileErrors;
import dev.hearsay.node.text.UnicodeText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** The files of TLS. Their content is compared, because Kubernetes swaps symbolic links and file watchers miss that. */
public final class Sources {
    private static final int MAX_FILE_BYTES = 1 << 20;

    private Sources() {}

    /** A chain and its key in PEM. */
    public static Source<OwnCertificate> pem(Path certificate, Path key) {
        return files(List.of(certificate, key), contents -> {
            List<X509Certificate> chain = Pem.certificates(contents.get(0).toArray());
            return new OwnCertificate(Pem.key(contents.get(1).toArray(), chain.get(0)), chain);
        });
    }

    /** A chain and its key in PKCS#12. */
    public static Source<OwnCertificate> pkcs12(Path file, String password) {
        return files(List.of(file), contents -> {
            KeyStore store = keyStore(contents.get(0), password);
            List<OwnCertificate> found = new ArrayList<>();
            for (String alias : Collections.list(store.aliases())) {
                if (store.isKeyEntry(alias)
                        && store.getEntry(alias, new KeyStore.PasswordProtection(password.toCharArray()))
                                instanceof KeyStore.PrivateKeyEntry entry) {
                    found.add(OwnCertificate.of(entry));
                }
            }
            if (found.size() != 1) {
                throw new IOException("it has " + found.size() + " private keys, and must have one");
            }
            return found.get(0);
        });
    }

    /** The certificates of CAs, in PEM, DER or PKCS#12. */
    public static Source<List<X509Certificate>> authorities(Path file, String password) {
        return files(List.of(file), contents -> {
            Bytes content = contents.get(0);
            if (isDerCertificate(content)) {
                return CertificateFactory.getInstance("X.509")
                        .generateCertificates(new ByteArrayInputStream(content.toArray()))
                        .stream()
                        .map(X509Certificate.class::cast)
                        .toList();
            }
            return isBinary(content) || isJks(content)
                    ? trusted(keyStore(content, password))
                    : Pem.certificates(content.toArray());
        });
    }

    /** A pattern on each line. A {@code #} begins a comment. */
    public static Source<NamePatterns> patterns(Path file) {
        return files(
                List.of(file),
                contents -> NamePatterns.ofDenyFile(
                        file,
                        UnicodeText.decode(contents.get(0).toArray()).lines().toList()));
    }

    /** Returns the trusted certificates of a store. */
    public static List<X509Certificate> trusted(KeyStore store) throws GeneralSecurityException {
        List<X509Certificate> found = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            if (store.isCertificateEntry(alias) && store.getCertificate(alias) instanceof X509Certificate each) {
                found.add(each);
            }
        }
        if (found.isEmpty()) {
            throw new CertificateException("it has no trusted certificate");
        }
        return found;
    }

    /** A long ASN.1 sequence begins with two bytes that no text does. */
    private static boolean isBinary(Bytes content) {
        return content.length() > 1 && content.at(0) == 0x30 && (content.at(1) & 0xF8) == 0x80;
    }

    /** A certificate's first field is a sequence, and that of PKCS#12 a number. */
    private static boolean isDerCertificate(Bytes content) {
        return isBinary(content) && content.length() > 9 && content.at(2 + (content.at(1) & 7)) == 0x30;
    }

    private static boolean isJks(Bytes content) {
        return content.length() > Integer.BYTES
                && ByteBuffer.wrap(content.toArray()).getInt() == 0xFEEDFEED;
    }

    private static KeyStore keyStore(Bytes content, String password) throws IOException, GeneralSecurityException {
        if (isJks(content)) {
            throw new IOException("it is JKS: convert it with 'keytool -importkeystore -deststoretype pkcs12'");
        }
        if (!isBinary(content) || isDerCertificate(content)) {
            throw new IOException("it is not PKCS#12. A certificate in PEM needs its key file too");
        }
        KeyStore store = KeyStore.getInstance("PKCS12");
        try {
            store.load(new ByteArrayInputStream(content.toArray()), password.toCharArray());
        } catch (IOException e) {
            throw new IOException(
                    "the password is " + (password.isEmpty() ? "missing" : "wrong") + ", or it is not PKCS#12", e);
        }
        return store;
    }

    private interface Parser<T> {
        T parse(List<Bytes> contents) throws IOException, GeneralSecurityException;
    }

    private static <T> Source<T> files(List<Path> files, Parser<T> parser) {
        Map<List<Bytes>, T> last = new ConcurrentHashMap<>();
        String name = files.stream().distinct().map(Path::toString).collect(Collectors.joining(" with "));
        return new Source<>(name, () -> {
            List<Bytes> contents = new ArrayList<>();
            for (Path file : files) {
                contents.add(read(file));
            }
            T value = last.get(contents);
            if (value == null) {
                value = parser.parse(contents);
                last.clear();
                last.put(contents, value);
            }
            return value;
        });
    }

    private static Bytes read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(MAX_FILE_BYTES + 1);
            if (content.length > MAX_FILE_BYTES) {
                throw new IOException(file.getFileName() + " has more than " + MAX_FILE_BYTES + " bytes");
            }
            return Bytes.adopt(content);
        } catch (NoSuchFileException e) {
            throw new IOException(file.getFileName() + " does not exist", e);
        } catch (AccessDeniedException e) {
            throw new IOException(file.getFileName() + ": " + FileErrors.reason(e), e);
        }
    }
}
