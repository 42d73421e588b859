package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.TlsConfig;
import dev.hearsay.TransportMode;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.JoinResult;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.core.Address;
import dev.hearsay.core.Config;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class MutualTlsTest {
    @TempDir
    Path folder;

    private final Nodes nodes = Nodes.onOneLoop();
    private TestCa ca;

    @BeforeEach
    void makeCa() throws IOException {
        ca = new TestCa(folder);
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private Cluster start(String name, TlsConfig tls) {
        Cluster node = nodes.start(Nodes.builder(name)
                .config(Config.lan())
                .messages(MessageConfig.DEFAULTS.withTimeout(Duration.ofMinutes(1)))
                .tls(tls));
        node.onRequest("echo", request -> request.payload());
        return node;
    }

    private static void awaitCondition(Cluster node, String name, String detail) {
        Await.until(
                () -> name + " with '" + detail + "' in " + node.conditions().current(),
                () -> node.conditions().current().stream()
                        .anyMatch(each ->
                                each.name().equals(name) && each.detail().contains(detail)));
    }

    private static String failedJoin(Cluster node, Cluster seed) {
        JoinResult result = node.join(Nodes.address(seed)).join();
        assertEquals(0, result.contacted());
        return result.failures();
    }

    private static String failedRequest(Cluster from, String to) {
        return assertThrows(CompletionException.class, from.request(to, "echo", new byte[1])::join)
                .getMessage();
    }

    @Test
    void aWrongCaOrNameIsRefusedInBothDirections() throws Exception {
        Cluster a = start("a", TestCa.config(ca.issue("a")).withPeers("a.test"));
        TestCa other = new TestCa(folder);
        Map.of(
                        "is not trusted by",
                        start("b", TestCa.config(TestCa.trusting(other.issue("a"), ca, other))),
                        "no subject alternative name",
                        start("c", TestCa.config(ca.issue("c"))))
                .forEach((cause, stranger) -> {
                    failedJoin(stranger, a);
                    awaitCondition(a, "tls_refused", cause);
                    String told = failedJoin(a, stranger);
                    assertTrue(told.contains(cause), told);
                    awaitCondition(stranger, "tls_refused", "");
                });
        assertEquals(1, a.members().size());
    }

    @Test
    void aPeerWithoutTlsOrWithoutACertificateIsRefused() throws Exception {
        Cluster a = start("a", TestCa.config(ca.issue("a")));
        for (TransportMode mode : TransportMode.values()) {
            Cluster plain = nodes.start(Nodes.builder("b").transport(mode));
            failedJoin(plain, a);
            failedJoin(a, plain);
        }
        awaitCondition(a, "transport_mismatch", "does not use TLS");
        SSLContext anonymous = SSLContext.getInstance("TLS");
        anonymous.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        try (Socket socket = anonymous.getSocketFactory().createSocket("127.0.0.1", Nodes.port(a))) {
            assertThrows(IOException.class, socket.getInputStream()::read);
        }
        awaitCondition(a, "tls_refused", "Empty client certificate chain");
        // It has no UDP socket.
        new DatagramSocket(a.self().address()).close();
    }

    @Test
    void aBoundNameNeedsItsCertificate() throws Exception {
        Cluster a = start("a", TestCa.config(ca.issue("a")).withMemberName("{member}.test"));
        TlsConfig ofB = TestCa.config(ca.issue("b"));
        Cluster b = start("b", ofB);
        Cluster c = start("c", ofB);
        Nodes.join(a, b);
        Nodes.join(a, c);
        assertEquals(4 << 20, b.request("a", "echo", new byte[4 << 20]).join().length);
        assertTrue(failedRequest(c, "a").contains("does not name 'c'"));
        assertTrue(failedRequest(a, "c").contains("does not name 'c'"));
    }

    @Test
    void aDeniedMemberLosesItsConnectionsEvenWhileTheKeyFileIsBroken() throws Exception {
        Path denied = Files.writeString(folder.resolve("denied"), "");
        Path issued = ca.issue("a");
        Cluster a = start("a", TestCa.config(issued).withDenyFile(denied));
        Cluster b = start("b", TestCa.config(ca.issue("b")));
        Nodes.join(b, a);
        b.request("a", "echo", new byte[1]).join();
        Files.writeString(issued.resolve("tls.key"), "");
        Files.writeString(denied, "\uFEFF# Lost\r\nB.test\r\n");
        Await.until("the link is closed", () -> Nodes.stat(a, "hearsay.links") == 0);
        awaitCondition(a, "tls_files_unusable", "tls.key");
        failedRequest(b, "a");
        failedJoin(b, a);
        assertTrue(failedJoin(a, b).contains("is shut out by"));
        Nodes.join(start("c", TestCa.config(ca.issue("c"))), a);
    }

    @Test
    void aDenyFileWithAMistakeOnlyAddsEntriesUntilItIsCorrected() throws Exception {
        Path denied = Files.writeString(folder.resolve("denied"), "b.test");
        Cluster a = start("a", TestCa.config(ca.issue("a")).withDenyFile(denied));
        Cluster b = start("b", TestCa.config(ca.issue("b")));
        Cluster c = start("c", TestCa.config(ca.issue("c")));
        Files.writeString(denied, "b.test d.test\nc.test");
        awaitCondition(a, "tls_files_unusable", "line 1");
        assertTrue(failedJoin(a, b).contains("is shut out by"));
        assertTrue(failedJoin(a, c).contains("is shut out by"));
        Files.writeString(denied, "c.test");
        Await.until("b is admitted", () -> a.join(Nodes.address(b)).join().contacted() == 1);
    }

    @Test
    void renewalMovesPacketsInBothDirectionsAndRevokingTheOldCertificateRefusesNobody() throws Exception {
        Path denied = Files.writeString(folder.resolve("denied"), "");
        Path old = ca.issue("b");
        Path mounted = TestCa.mount(folder.resolve("b"), old);
        Cluster a = start("a", TestCa.config(ca.issue("a")).withDenyFile(denied));
        Cluster b = start("b", TestCa.config(mounted));
        Nodes.join(b, a);
        Await.until(
                "both send packets",
                () -> Nodes.stat(a, "hearsay.packets_in") > 0 && Nodes.stat(b, "hearsay.packets_in") > 0);
        TestCa.mount(mounted, ca.issue("b"));
        Await.until(
                "both have dialed again",
                () -> Nodes.stat(a, "hearsay.packet_dials") > 1 && Nodes.stat(b, "hearsay.packet_dials") > 1);
        TestCa.openssl(old, "x509 -in tls.crt -noout -fingerprint -sha256 -out fingerprint");
        Files.writeString(denied, "CN=b\n" + Files.readString(old.resolve("fingerprint")));
        awaitCondition(a, "tls_files_unusable", "line 1");
        b.request("a", "echo", new byte[1]).join();
        assertEquals(0, Nodes.stat(a, "hearsay.tls_failures") + Nodes.stat(b, "hearsay.tls_failures"));
        assertTrue(failedJoin(a, start("thief", TestCa.config(old))).contains("line 2"));
    }

    @Test
    void aConnectionEndsWithItsCertificate() throws Exception {
        Cluster a = start("a", TestCa.config(ca.issue("a")));
        Cluster b = linkWithBriefCertificate(a, 4);
        awaitCondition(b, "tls_expiring", "tls.crt");
        // Requests keep the link from closing for being idle.
        Await.until(
                "a request fails",
                Duration.ofMinutes(2),
                () -> b.request("a", "echo", new byte[1])
                        .handle((answer, failure) -> failure != null)
                        .join());
        assertTrue(failedJoin(a, b).contains("expired at"));
    }

    /** Doubles the certificate's life if a busy machine has used it up too soon. */
    private Cluster linkWithBriefCertificate(Cluster a, int seconds) throws IOException {
        try {
            Cluster b = start("b" + seconds, TestCa.config(ca.issue("b", TestCa.EC, -3600, seconds)));
            b.join(Nodes.address(a)).join().orThrow();
            b.request("a", "echo", new byte[1]).join();
            return b;
        } catch (RuntimeException e) {
            if (seconds > 60) {
                throw e;
            }
            return linkWithBriefCertificate(a, 2 * seconds);
        }
    }

    @Test
    void stalledHandshakesKeepNoMemberOut() throws Exception {
        TlsConfig tls = TestCa.config(ca.issue("a"));
        Cluster a = start("a", tls);
        List<Socket> stalled = new ArrayList<>();
        try {
            for (int i = 0; i < StreamServer.MAX_OPEN + 20; i++) {
                stalled.add(new Socket(InetAddress.getLoopbackAddress(), Nodes.port(a)));
                stalled.get(i).getOutputStream().write(new byte[] {22, 3, 3, 1, 0, 1});
            }
            Nodes.join(start("b", tls), a);
            Await.until("the oldest made room", () -> Nodes.stat(a, "hearsay.streams_in_displaced") >= 20);
        } finally {
            for (Socket socket : stalled) {
                socket.close();
            }
        }
    }

    @Test
    void packetsForAPeerThatNeverAnswersAreDropped() throws Exception {
        NetCluster a = (NetCluster) start("a", TestCa.config(ca.issue("a")));
        try (ServerSocket silent = Nodes.silent()) {
            Address to = Address.ipv4(127, 0, 0, 1, silent.getLocalPort());
            a.execute(() -> {
                for (int i = 0; i < 100; i++) {
                    a.tcp().packets.send(to, new byte[TcpPackets.MAX_QUEUED_BYTES / 10]);
                }
            });
            Await.until("all but a queue are dropped", () -> Nodes.stat(a, "hearsay.packets_out_dropped") == 90);
        }
    }
}
