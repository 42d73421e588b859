package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.HearsayException;
import dev.hearsay.TlsConfig;
import dev.hearsay.TransportMode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class CertificatesTest {
    @TempDir
    Path folder;

    private TestCa ca;

    @BeforeEach
    void makeCa() throws IOException {
        ca = new TestCa(folder);
    }

    private static void assertJoins(TlsConfig tls) throws Exception {
        try (Nodes nodes = new Nodes()) {
            Nodes.join(
                    nodes.start(Nodes.builder("a").tls(tls)),
                    nodes.start(Nodes.builder("b").tls(tls)));
        }
    }

    private static void assertRefused(TlsConfig tls, String file, String cause) {
        String message = assertThrows(
                        HearsayException.class,
                        () -> Nodes.builder("a").tls(tls).start())
                .getMessage();
        assertTrue(message.contains(file) && message.contains(cause), message);
    }

    @ParameterizedTest
    @CsvSource({
        "rsa:2048, RSA PRIVATE KEY, UTF-8",
        "rsa:2048, PRIVATE KEY, UTF-16",
        TestCa.EC + ", EC PRIVATE KEY, x-UTF-16LE-BOM",
        "ec -pkeyopt ec_paramgen_curve:P-384, EC PRIVATE KEY, UTF-8",
        "ed25519, PRIVATE KEY, UTF-8"
    })
    void keysAreReadInEachEncodingWithCrlfAndTextInFront(String kind, String label, String charset) throws Exception {
        Path issued = ca.issue("a", kind, -60, 3600);
        TestCa.openssl(
                issued, "pkey -in tls.key -out converted" + (label.equals("PRIVATE KEY") ? "" : " -traditional"));
        String key = Files.readString(issued.resolve("converted"));
        assertTrue(key.startsWith("-----BEGIN " + label));
        Files.writeString(
                issued.resolve("tls.key"), ("Schlüssel\n\n" + key).replace("\n", "\r\n"), Charset.forName(charset));
        assertJoins(TestCa.config(issued));
    }

    @ParameterizedTest
    @CsvSource({"UTF-16LE, Key, line 1 has a NUL character", "ISO-8859-1, Schlüssel, neither UTF-8 nor UTF-16"})
    void pemInAnotherEncodingIsRefusedWithItsCause(String charset, String comment, String cause) throws Exception {
        Path issued = ca.issue("a");
        Path key = issued.resolve("tls.key");
        Files.writeString(key, comment + "\n" + Files.readString(key), Charset.forName(charset));
        assertRefused(TestCa.config(issued), "tls.key", cause);
    }

    @Test
    void aChainLeadsToTheSecondOfTwoCasInPemAndPkcs12() throws Exception {
        TestCa intermediate = ca.intermediate();
        Path issued = TestCa.trusting(intermediate.issue("a"), new TestCa(folder), ca);
        assertRefused(TestCa.config(issued), "ca.crt", "is not trusted");
        Files.write(
                issued.resolve("tls.crt"), Files.readAllBytes(intermediate.certificate()), StandardOpenOption.APPEND);
        assertJoins(TestCa.config(issued).withPeers("spiffe://test/ns/*"));
        TestCa.openssl(issued, "pkcs12 -export -in tls.crt -inkey tls.key -out tls.p12 -passout pass:right");
        assertJoins(TlsConfig.pkcs12(issued.resolve("tls.p12"), "right", ca.certificate())
                .withPeers("other, A.TEST"));
        assertRefused(
                TlsConfig.pkcs12(issued.resolve("tls.p12"), "wrong", ca.certificate())
                        .withPeers("*.test"),
                "tls.p12",
                "password");
    }

    @Test
    void aWrongDateNameOrKeyIsRefusedWithFileAndCause() throws Exception {
        assertRefused(TestCa.config(ca.issue("a", TestCa.EC, -60, -30)), "tls.crt", "expired at");
        assertRefused(TestCa.config(ca.issue("a", TestCa.EC, 3600, 7200)), "tls.crt", "not valid before");
        assertRefused(TestCa.config(ca.issue("a.below")), "tls.crt", "no subject alternative name");
        Path issued = ca.issue("b");
        TlsConfig tls = TestCa.config(issued);
        assertRefused(tls.withPeers("member", "spiffe://test/*", "*"), "tls.crt", "no subject alternative name");
        assertRefused(tls.withMemberName("{member}.test"), "tls.crt", "lacks this member's name, a.test");
        assertRefused(tls.withDenyFile(folder.resolve("denied")), "denied", "does not exist");
        TestCa.openssl(issued, "ecparam -genkey -name prime256v1 -out tls.key");
        assertRefused(tls, "tls.key", "does not belong");
        TestCa.openssl(issued, "genpkey -algorithm ed25519 -aes256 -pass pass:secret -out tls.key");
        assertRefused(tls, "tls.key", "encrypted");
        Files.writeString(issued.resolve("ca.crt"), "\n-----BEGIN CERTIFICATE-----\nAAAA");
        assertRefused(tls, "ca.crt", "line 2 has no end");
    }

    @Test
    void tlsNeedsPeersAndTcp() throws Exception {
        assertThrows(
                IllegalArgumentException.class, Nodes.builder("a").tls(TlsConfig.pem(folder, folder, folder))::start);
        assertThrows(
                IllegalArgumentException.class,
                Nodes.builder("a").tls(TestCa.config(ca.issue("a"))).transport(TransportMode.UDP)::start);
    }

    @Test
    void denyFileTakesWhatOpenSslPrintsAndAnyOtherLineStopsTheStart() throws Exception {
        Path issued = ca.issue("a");
        TestCa.openssl(issued, "x509 -in tls.crt -noout -fingerprint -sha256 -out fingerprint");
        TestCa.openssl(issued, "x509 -in tls.crt -noout -ext subjectAltName -out names");
        TestCa.openssl(issued, "pkey -in tls.key -pubout -outform der -out public");
        TestCa.openssl(issued, "sha256 -out key public");
        String fingerprint = Files.readString(issued.resolve("fingerprint"));
        Path file = folder.resolve("denied");
        TlsConfig tls = TestCa.config(issued).withDenyFile(file);
        for (String line : List.of(
                fingerprint,
                fingerprint.replaceAll(".*=|:", ""),
                Files.readString(issued.resolve("names")),
                Files.readString(issued.resolve("key")),
                "DNS:a.test",
                "A.test.",
                "a.test,b.test",
                "b.test,a.test",
                "URI:spiffe://test/ns/*",
                "fd00::2",
                "IP Address:FD00:0:0:0:0:0:0:2",
                "127.0.0.0/31",
                "127.0.0.*")) {
            Files.writeString(file, "old.test lost laptop\r\n" + line, StandardCharsets.UTF_16);
            assertRefused(tls, "denied, line ", "is shut out by");
        }
        for (String line : List.of(
                "a",
                "CN=member",
                "127.0.0.1:7946",
                "127.0.0.1/33",
                "127.0.1",
                "serial=0A1B",
                "SHA2-256(stdin)= e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855",
                "5F3A9C0D11223344",
                "sha1 Fingerprint=AB:CD",
                fingerprint.substring(0, 90))) {
            Files.writeString(file, "DNS:b, 127.0.0.2/31\n" + line);
            assertRefused(tls, "denied, line 2: ", "cannot use");
        }
        Files.writeString(file, fingerprint);
        assertEquals(
                List.of(),
                TestCa.config(ca.issue("a"))
                        .withPeers("fd00::2")
                        .withDenyFile(file)
                        .validate("a"));
    }

    @Test
    void casMayBeInDerOrInATrustStoreAndJksIsNamed() throws Exception {
        Path issued = ca.issue("a");
        Path cas = issued.resolve("cas");
        TlsConfig tls = TlsConfig.pem(issued.resolve("tls.crt"), issued.resolve("tls.key"), cas, "secret")
                .withPeers("*.test");
        TestCa.openssl(issued, "x509 -in ca.crt -outform der -out cas");
        assertEquals(List.of(), tls.validate("a"));
        writeTrustStore("PKCS12", cas);
        assertEquals(List.of(), tls.validate("a"));
        writeTrustStore("JKS", cas);
        assertRefused(tls, "cas", "it is JKS");
    }

    private void writeTrustStore(String type, Path file) throws Exception {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        try (InputStream in = Files.newInputStream(ca.certificate());
                OutputStream out = Files.newOutputStream(file)) {
            store.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
            store.store(out, "secret".toCharArray());
        }
    }

    @Test
    void expiredCertificateThatTheChainDoesNotNeedIsIgnored() throws Exception {
        Path issued = ca.issue("a");
        Files.write(
                issued.resolve("tls.crt"),
                Files.readAllBytes(ca.issue("old", TestCa.EC, -60, -30).resolve("tls.crt")),
                StandardOpenOption.APPEND);
        assertJoins(TestCa.config(issued));
    }
}
