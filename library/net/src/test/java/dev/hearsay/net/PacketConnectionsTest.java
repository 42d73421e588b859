package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.TlsConfig;
import dev.hearsay.TransportMode;
import dev.hearsay.api.Cluster;
import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Config;
import dev.hearsay.core.Message;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.wire.DropCounters;
import dev.hearsay.wire.PacketCodec;
import dev.hearsay.wire.ShortFrame;
import dev.hearsay.wire.TcpFrame;
import dev.hearsay.wire.WireConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What travels on the connections for packets, and what that costs. */
@Tag("slow")
class PacketConnectionsTest {
    private final Nodes nodes = Nodes.onOneLoop();
    private final List<Cluster> pool = new ArrayList<>();
    private final List<PortMapping> mappings = new ArrayList<>();

    @AfterEach
    void stop() throws IOException {
        for (PortMapping mapping : mappings) {
            mapping.close();
        }
        nodes.close();
    }

    /** A record of the JDK adds 38 bytes, and a short frame 3. Long frames or separate receipts would make it over 70. */
    @Test
    void idleMembersMakeNoHandshakesAndSendAboutOneRecordForAMessage(@TempDir Path folder) throws Exception {
        TlsConfig tls = TestCa.config(new TestCa(folder).issue("a"));
        Config config =
                Config.lan().toBuilder().pushPullInterval(Duration.ofSeconds(2)).build();
        for (int i = 0; i < 4; i++) {
            PortMapping mapping = new PortMapping(nodes.loop());
            mappings.add(mapping);
            pool.add(nodes.start(Nodes.builder("n" + i)
                    .config(config)
                    .tls(tls)
                    .advertise("127.0.0.1", mapping.port())
                    .bind("127.0.0.1", forwarded(mapping))));
            if (i > 0) {
                Nodes.join(pool.get(i), pool.get(0));
            }
        }
        Nodes.awaitAlive(pool, pool.size());

        // The first windows still have the news of the start.
        List<String> windows = new ArrayList<>();
        while (windows.size() < 20) {
            long handshakes = sum("tls_handshakes");
            long digests = sum("push_pulls_equal");
            long messages = messages();
            long overhead = overhead();
            Await.until("ten more comparisons", () -> sum("push_pulls_equal") >= digests + 10);
            long each = (overhead() - overhead) / (messages() - messages);
            if (sum("tls_handshakes") == handshakes && each <= 50) {
                return;
            }
            windows.add((sum("tls_handshakes") - handshakes) + " handshakes, " + each + " bytes for a message");
        }
        throw new AssertionError(windows);
    }

    @Test
    void aPeerGetsShortFramesOnlyAfterItsReceiptAndAnUnansweredDigestTakesAStream() throws Exception {
        NetCluster a = (NetCluster) nodes.start(Nodes.builder("a").transport(TransportMode.TCP));
        try (ServerSocket peer = Nodes.silent()) {
            Address to = Address.ipv4(127, 0, 0, 1, peer.getLocalPort());
            Semaphore streams = new Semaphore(0);
            Runnable compare = () ->
                    a.tcp().digests.ask(1, to, new StreamMessage.Digest(0, 0, 0, 0, 0, Bytes.EMPTY), streams::release);
            a.execute(() -> a.tcp().packets.send(to, new byte[1]));
            peer.setSoTimeout(60_000);
            try (Socket socket = peer.accept()) {
                socket.setSoTimeout(60_000);
                byte[] first = new TcpFrame(Nodes.address(a), Bytes.of(new byte[1]), true).encode();
                assertArrayEquals(first, socket.getInputStream().readNBytes(first.length));
                a.execute(compare);
                Await.until("the digest takes a stream", streams::tryAcquire);
                assertEquals(0, socket.getInputStream().available());

                socket.getOutputStream().write(new ShortFrame(0xFF, Bytes.of("of a later release")).encode());
                socket.getOutputStream().write(new ShortFrame(ShortFrame.RECEIPT, Bytes.of(new byte[1])).encode());
                Await.until("the receipt's packet has come", () -> Nodes.stat(a, "hearsay.packets_in") == 1);
                a.execute(compare);
                assertEquals((byte) ShortFrame.DIGEST, socket.getInputStream().readNBytes(3)[2]);
                Await.until("the unanswered digest takes a stream", streams::tryAcquire);
            }
        }
    }

    @Test
    void anAckToAStrangerGoesToTheAddressThatItStatesAndARubbishDigestGetsAnEmptyReply() throws Exception {
        Cluster a = nodes.start(Nodes.builder("a").transport(TransportMode.TCP));
        try (ServerSocket stated = Nodes.silent();
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), Nodes.port(a))) {
            socket.setSoTimeout(60_000);
            byte[] ping = new PacketCodec(() -> WireConfig.PLAIN, new DropCounters())
                    .encode(new Message.Ping(1, "a", "stranger", Address.ipv4(127, 0, 0, 1, stated.getLocalPort())));
            socket.getOutputStream()
                    .write(new TcpFrame("127.0.0.1:" + stated.getLocalPort(), Bytes.of(ping), true).encode());
            socket.getOutputStream().write(new ShortFrame(ShortFrame.DIGEST, Bytes.of("rubbish")).encode());

            assertArrayEquals(
                    new byte[] {0, 0, (byte) 130, 0, 0, (byte) 132},
                    socket.getInputStream().readNBytes(6));
            Await.until("the ack has dialed", () -> Nodes.stat(a, "hearsay.packet_dials") == 1);
        }
    }

    private static int forwarded(PortMapping mapping) throws IOException {
        int port = Ports.free();
        mapping.to(port);
        return port;
    }

    private long messages() {
        return sum("packets_out") + 2 * sum("push_pulls_equal");
    }

    private long overhead() {
        return mappings.stream().mapToLong(PortMapping::streamBytes).sum() - sum("bytes_out") - sum("stream_bytes_out");
    }

    private long sum(String figure) {
        return pool.stream()
                .mapToLong(node -> Nodes.stat(node, "hearsay." + figure))
                .sum();
    }
}
