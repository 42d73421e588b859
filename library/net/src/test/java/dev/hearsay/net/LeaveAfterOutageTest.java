package dev.hearsay.net;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.Hearsay;
import dev.hearsay.TlsConfig;
import dev.hearsay.TransportMode;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.core.Address;
import dev.hearsay.core.Config;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The leave message arrives although its connection is stuck. The leaver reaches its peer through a mapped port. */
@Tag("slow")
class LeaveAfterOutageTest {
    /** The leave is much shorter than a period, and only packets can tell of it. */
    private static final Config CONFIG = Nodes.FAST.toBuilder()
            .protocolPeriod(Duration.ofSeconds(3))
            .suspicionMult(20)
            .guards(0)
            .pushPullInterval(Duration.ofHours(1))
            .build();

    private final Nodes nodes = Nodes.onOneLoop();
    private PortMapping mapping;
    private int peerPort;
    private NetCluster leaver;
    private Cluster peer;

    @BeforeEach
    void map() throws IOException {
        mapping = new PortMapping(nodes.loop());
        peerPort = Ports.free();
    }

    @AfterEach
    void stop() throws IOException {
        mapping.close();
        nodes.close();
    }

    @Test
    void leaveReplacesAConnectionThatWaitsToRepeatItsSyn() throws Exception {
        int backlog = fillBacklog();
        start(builder -> builder.transport(TransportMode.TCP));
        // Linux repeats a SYN 7 s after the first, and then pauses for at least 4 s. No API shows that timer.
        long pause = System.nanoTime() + Duration.ofMillis(7_500).toNanos();
        Await.until("the long pause has begun", () -> System.nanoTime() - pause > 0);
        mapping.to(peerPort);
        Await.until("the backlog is empty", () -> mapping.streams() >= backlog);

        assertLeaves(leaver.leave());
    }

    @Test
    void leaveReplacesAConnectionThatOwesAReceipt() throws Exception {
        start(builder -> builder.transport(TransportMode.TCP));
        mapping.to(peerPort);
        Await.until("the connection gives receipts", this::isConfirmed);
        mapping.stallStreams();
        Await.until("a receipt is overdue", () -> !isConfirmed());

        assertLeaves(leaver.leave());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void leaveIsRepeatedIfItsConnectionWasDroppedInSilence(boolean secure, @TempDir Path folder) throws Exception {
        TlsConfig tls = TestCa.config(new TestCa(folder).issue("a"));
        start(builder -> secure ? builder.tls(tls) : builder.transport(TransportMode.TCP));
        mapping.to(peerPort);
        Await.until("the connection gives receipts", this::isConfirmed);
        mapping.stallStreams();

        assertLeaves(leaver.leave());
    }

    @Test
    void leaveWaitsForASlowHandshake(@TempDir Path folder) throws Exception {
        TlsConfig tls = TestCa.config(new TestCa(folder).issue("a"));
        start(builder -> builder.tls(tls));
        CompletableFuture<Void> left = leaver.leave();
        assertThrows(TimeoutException.class, () -> left.get(1, SECONDS));
        mapping.to(peerPort);

        assertLeaves(left);
    }

    @Test
    void leaveGivesUpOnAHungPeer() throws Exception {
        start(builder -> builder.transport(TransportMode.TCP));
        leaver.leave().get(15, SECONDS);
    }

    private void start(UnaryOperator<Hearsay.Builder> transport) throws Exception {
        leaver =
                (NetCluster) nodes.start(transport.apply(Nodes.builder("leaver").config(CONFIG)));
        peer = nodes.start(transport.apply(Nodes.builder("peer")
                .config(CONFIG)
                .advertise("127.0.0.1", mapping.port())
                .bind("127.0.0.1", peerPort)));
        Nodes.join(peer, leaver);
        Await.until("the leaver has dialed", () -> Nodes.stat(leaver, "hearsay.packet_dials") > 0);
    }

    /** Makes the kernel drop each further SYN, and returns the number of connections that this took. */
    private int fillBacklog() {
        for (int count = 0; ; count++) {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), mapping.port()), 500);
            } catch (IOException full) {
                return count;
            }
        }
    }

    private boolean isConfirmed() {
        Address to = Address.ipv4(127, 0, 0, 1, mapping.port());
        return CompletableFuture.supplyAsync(
                        () -> leaver.tcp().packets.peers.isConfirmed(to, System.nanoTime()), leaver::execute)
                .join();
    }

    private void assertLeaves(CompletableFuture<Void> left) throws Exception {
        left.get(30, SECONDS);
        leaver.close();
        Nodes.awaitStatus(peer, "leaver", Status.LEFT);
    }
}
