package dev.hearsay.agent.dns;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.sim.cluster.SimulatedClusters;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Malformed queries, and clients that ask for too much. */
class DnsBoundsTest {
    private static final Naming NAMING = new Naming("consul", "dc1");
    private static final String HEADER = "000701000001000000000000";
    /** {@code n0.node.consul A}. */
    private static final String QUERY = HEADER + "026e30046e6f646506636f6e73756c0000010001";

    private static final String FRAME = "0020" + QUERY;

    private final Cluster cluster = SimulatedClusters.of(1).seed(1).start().cluster(0);
    private final DnsFigures figures = new DnsFigures();
    private final Responder responder =
            new Responder(new Zone(cluster, NAMING, () -> new DnsOptions(false, 0, 0)), () -> true, figures);
    private final TcpQueries tcp = new TcpQueries(responder, figures);

    @ParameterizedTest
    @ValueSource(strings = {"", "c00c00010001", "c0ff00010001", "056162", "01610000"})
    void aMalformedQuestionGetsABareHeader(String question) {
        assertEquals(bytes("000781010000000000000000"), responder.respond(bytes(HEADER + question), Query::udpBytes));
        assertEquals(1, figures.malformed.get());
    }

    @Test
    void aResponseIsNeverAnswered() {
        assertNull(
                responder.respond(requireNonNull(responder.respond(bytes(QUERY), Query::udpBytes)), Query::udpBytes));
    }

    @Test
    void everyChangeOfOneByteIsAnsweredOrCounted() {
        ByteBuf query = bytes(QUERY + "0000290200000000000000").setShort(10, 1);
        for (int at = 0; at < query.readableBytes(); at++) {
            for (int value = 0; value < 256; value++) {
                ByteBuf response = responder.respond(query.copy().setByte(at, value), Query::udpBytes);
                assertEquals(at == 2 && value >= 0x80, response == null);
            }
        }
        assertEquals(256L * query.readableBytes(), figures.queries.get() + figures.malformed.get());
    }

    @Test
    void aQueryMayComeByteByByte() {
        EmbeddedChannel client = new EmbeddedChannel(tcp);
        for (ByteBuf frames = bytes(FRAME + FRAME); frames.isReadable(); ) {
            client.writeInbound(frames.readBytes(1));
        }
        assertEquals(2, figures.queries.get());
    }

    @Test
    void aClientThatDoesNotReadGetsOneResponse() {
        EmbeddedChannel client = new EmbeddedChannel(tcp) {
            @Override
            protected void doWrite(ChannelOutboundBuffer pending) {}
        };
        client.writeInbound(bytes(FRAME.substring(0, 2)));
        client.writeInbound(bytes(FRAME.substring(2, 4)));
        client.writeInbound(bytes(QUERY + FRAME.repeat(50)));
        assertEquals(1, figures.queries.get());
    }

    @Test
    void halfAQueryKeepsNoConnectionOpen() {
        EmbeddedChannel client = new EmbeddedChannel(tcp);
        client.freezeTime();
        client.writeInbound(bytes(FRAME));
        client.advanceTimeBy(TcpQueries.MAX_IDLE_SECONDS - 1, TimeUnit.SECONDS);
        client.writeInbound(bytes("0020"));
        assertTrue(client.isOpen());
        client.advanceTimeBy(1, TimeUnit.SECONDS);
        client.runPendingTasks();
        assertFalse(client.isOpen());
    }

    @Test
    void aQueryThatIsTooLongClosesItsConnection() {
        EmbeddedChannel client = new EmbeddedChannel(tcp);
        client.writeInbound(Unpooled.copyShort(Query.MAX_BYTES + 1));
        assertFalse(client.isOpen());
        assertEquals(1, figures.malformed.get());
    }

    @Test
    void idleConnectionsKeepNobodyOut() {
        List<EmbeddedChannel> clients = Stream.generate(() -> new EmbeddedChannel(tcp))
                .limit(TcpQueries.MAX_CONNECTIONS)
                .toList();
        clients.get(0).writeInbound(bytes(FRAME));
        new EmbeddedChannel(tcp).writeInbound(bytes(FRAME));
        assertEquals(2, figures.queries.get());
        assertEquals(
                List.of(clients.get(1)),
                clients.stream().filter(client -> !client.isOpen()).toList());
    }

    @Test
    void pipelinedQueriesAreAllAnsweredAfterTheClientHasClosedItsSide() throws IOException {
        int response = Short.BYTES
                + requireNonNull(responder.respond(bytes(QUERY), Query::udpBytes))
                        .readableBytes();
        try (Cluster real = Hearsay.builder().name("n0").bind("127.0.0.1", 0).start();
                DnsServer server = DnsServer.start(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        real,
                        NAMING,
                        () -> new DnsOptions(false, 0, 0),
                        () -> true);
                Socket client = new Socket(
                        server.address().getAddress(), server.address().getPort())) {
            client.setSoTimeout(30_000);
            client.getOutputStream().write(HexFormat.of().parseHex(FRAME.repeat(500)));
            client.shutdownOutput();
            assertEquals(500 * response, client.getInputStream().readAllBytes().length);
        }
    }

    @Test
    void aPortThatIsTakenForUdpFailsTheStart() throws IOException {
        try (DatagramSocket taken = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            InetSocketAddress at = (InetSocketAddress) taken.getLocalSocketAddress();
            assertThrows(
                    IOException.class,
                    () -> DnsServer.start(at, cluster, NAMING, () -> new DnsOptions(false, 0, 0), () -> true));
        }
    }

    private static ByteBuf bytes(String hex) {
        return Unpooled.wrappedBuffer(HexFormat.of().parseHex(hex));
    }
}
