package dev.hearsay.net;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.TlsConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** A throw-away CA, made with OpenSSL. Each folder that it issues has tls.crt, tls.key and ca.crt, like a Kubernetes Secret. */
public final class TestCa {
    public static final String EC = "ec -pkeyopt ec_paramgen_curve:P-256";
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Path folder;

    public TestCa(Path parent) throws IOException {
        folder = Files.createTempDirectory(parent, "ca");
        Files.writeString(folder.resolve("index"), "");
        Files.writeString(folder.resolve("config"), """
                [ca]
                default_ca = own
                [own]
                database = index
                new_certs_dir = .
                rand_serial = yes
                unique_subject = no
                default_md = sha256
                copy_extensions = copy
                policy = names
                [names]
                commonName = supplied
                """);
        openssl(
                folder,
                "req -x509 -nodes -newkey " + EC + " -keyout tls.key -out tls.crt -days 90 -subj /CN="
                        + folder.getFileName());
    }

    public Path certificate() {
        return folder.resolve("tls.crt");
    }

    /** Returns a CA that this one has signed. */
    public TestCa intermediate() throws IOException {
        TestCa child = new TestCa(folder);
        openssl(
                child.folder,
                "req -x509 -key tls.key -out tls.crt -subj /CN=intermediate -CA ../tls.crt -CAkey ../tls.key");
        return child;
    }

    /** Issues a certificate for NAME.test, 127.0.0.1 and fd00::2. */
    public Path issue(String name) throws IOException {
        return issue(name, EC, -60, 86_400);
    }

    /** The same with that kind of key, valid between these seconds from now. */
    public Path issue(String name, String key, long from, long until) throws IOException {
        Path out = Files.createTempDirectory(folder, "issued");
        openssl(
                out,
                "req -nodes -newkey " + key
                        + " -keyout tls.key -out request -subj /CN=member -addext subjectAltName=DNS:" + name
                        + ".test,IP:127.0.0.1,IP:fd00::2,URI:spiffe://test/ns/" + name);
        openssl(
                folder,
                "ca -batch -config config -cert tls.crt -keyfile tls.key -in " + out.getFileName() + "/request -out "
                        + out.getFileName() + "/tls.crt -startdate "
                        + DATE.format(Instant.now().plusSeconds(from)) + " -enddate "
                        + DATE.format(Instant.now().plusSeconds(until)));
        return trusting(out, this);
    }

    /** Replaces a folder's ca.crt. */
    public static Path trusting(Path issued, TestCa... authorities) throws IOException {
        StringBuilder all = new StringBuilder();
        for (TestCa each : authorities) {
            all.append(Files.readString(each.certificate()));
        }
        Files.writeString(issued.resolve("ca.crt"), all);
        return issued;
    }

    /** Points a symbolic link at another folder in one step, as the kubelet does. */
    public static Path mount(Path link, Path issued) throws IOException {
        return Files.move(
                Files.createSymbolicLink(Path.of(link + ".new"), issued), link, StandardCopyOption.ATOMIC_MOVE);
    }

    public static TlsConfig config(Path issued) {
        return TlsConfig.pem(issued.resolve("tls.crt"), issued.resolve("tls.key"), issued.resolve("ca.crt"))
                .withPeers("*.test");
    }

    public static void openssl(Path folder, String arguments) throws IOException {
        Process process = new ProcessBuilder(("openssl " + arguments).split(" ", -1))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException("openssl " + arguments + ": " + said);
        }
    }
}
