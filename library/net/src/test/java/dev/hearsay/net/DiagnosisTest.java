package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.TransportMode;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.JoinResult;
import dev.hearsay.api.PoolReport;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member blames the right thing: neither a harmless probe, nor the key for another mistake. */
@Timeout(60)
class DiagnosisTest {
    private static final String KEY = "AAAAAAAAAAAAAAAAAAAAAA==";

    @TempDir
    Path folder;

    private static Hearsay.Builder member(String name) {
        return Hearsay.builder().name(name).bind("127.0.0.1", 0);
    }

    private static JoinResult join(Cluster member, Cluster seed) {
        return member.join("127.0.0.1:" + seed.self().address().getPort()).join();
    }

    @ParameterizedTest
    @ValueSource(strings = {"key", "label", "tcp", "tls"})
    void httpProbeOfTheGossipPortIsOnlyCounted(String protection) throws IOException {
        Hearsay.Builder builder = switch (protection) {
            case "key" -> member("a").encrypt(KEY);
            case "label" -> member("a").encrypt(KEY).label("shop");
            case "tcp" -> member("a").transport(TransportMode.TCP);
            default -> member("a").tls(TestCa.config(new TestCa(folder).issue("a")));
        };
        try (Cluster a = builder.start();
                Socket probe = new Socket()) {
            probe.connect(a.self().address());
            probe.getOutputStream()
                    .write("GET /metrics HTTP/1.1\r\nHost: pod\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            Await.until("the probe is counted", () -> "1".equals(a.stats().get("hearsay.dropped_unknown_kind")));
            assertEquals(List.of(), a.conditions().current());
        }
    }

    @Test
    void joinAtAnRpcPortNamesThePortAndNotTheKey() throws IOException {
        try (Cluster a = member("a").encrypt(KEY).start();
                ServerSocket rpc = new ServerSocket(0, 1, a.self().address().getAddress())) {
            var join = a.join("127.0.0.1:" + rpc.getLocalPort());
            try (Socket client = rpc.accept()) {
                client.getOutputStream().write(0x82);
                assertTrue(join.join().failures().contains("not its RPC or HTTP port"));
            }
            assertFalse(a.stats().containsKey("hearsay.condition_key_refused"));
        }
    }

    @Test
    void wrongLabelWithTheRightKeyIsNamed() {
        try (Cluster a = member("a").encrypt(KEY).label("shop").start();
                Cluster b = member("b").encrypt(KEY).label("shpo").start()) {
            assertTrue(join(b, a).failures().contains("the keys or the labels differ"));
        }
    }

    private PoolReport examineWithDenyFiles(String first, String second) throws IOException {
        TestCa ca = new TestCa(folder);
        try (Cluster a = startDenying(ca, "a", first);
                Cluster b = startDenying(ca, "b", second)) {
            join(a, b).orThrow();
            return a.conditions().examinePool().join();
        }
    }

    private Cluster startDenying(TestCa ca, String name, String denied) throws IOException {
        Path file = Files.writeString(folder.resolve(name + ".deny"), denied);
        return member(name)
                .tls(TestCa.config(ca.issue(name)).withDenyFile(file))
                .start();
    }

    @Test
    void leakedKeyInOneDenyFileIsADifference() throws IOException {
        assertEquals(
                Set.of("tls_deny_file"),
                examineWithDenyFiles("ab".repeat(32), "").differences().keySet());
    }

    @Test
    void spellingOfDenyFilesDoesNotMatterAndAnAddressIsNoted() throws IOException {
        PoolReport report = examineWithDenyFiles("old.test\n192.0.2.7", "IP:192.0.2.7/32 # stolen\nDNS:OLD.test");
        assertTrue(report.healthy(), report::toString);
        assertTrue(report.notes().stream().anyMatch(note -> note.name().equals("deny_by_address")));
    }
}
