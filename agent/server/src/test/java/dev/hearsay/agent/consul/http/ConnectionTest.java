package dev.hearsay.agent.consul.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.access.Tokens;
import dev.hearsay.agent.http.server.AccessRules;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConnectionTest {
    private static final String SLOW = "PUT /v1/slow HTTP/1.1\r\n\r\n";
    private static final String ECHO = "PUT /v1/echo HTTP/1.1\r\n";
    private static final String CHUNKED = ECHO + "Transfer-Encoding: chunked\r\n\r\n";

    private final CompletableFuture<Reply> slow = new CompletableFuture<>();
    private Connections server;

    @BeforeEach
    void start() {
        Routes routes = new Routes(
                Runnable::run,
                new BlockingQueries(new EmbeddedChannel().eventLoop(), new IndexClock("a")),
                request -> {},
                () -> true,
                () -> null);
        routes.command("PUT", "slow", request -> slow);
        routes.command("PUT", "echo", request -> CompletableFuture.completedFuture(Reply.raw(request.body())));
        server = new Connections(
                new AccessRules(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Tokens.NONE), routes);
    }

    @Test
    void pipelinedRequestsAreAnsweredInOrderUpToTheirBound() {
        assertFalse(send(SLOW.repeat(Connections.MAX_PIPELINED + 2)).isOpen());
        EmbeddedChannel client = send(SLOW + CHUNKED + "3\r\nsec\r\n3\r\nond\r\n0\r\n\r\n");
        assertTrue(received(client).isEmpty());
        slow.complete(Reply.text(200, "first"));
        assertTrue(received(client).matches("(?s).*first.*second"));
    }

    @Test
    void aClientThatAsksFirstIsToldWhetherToSendItsBody() {
        String head = ECHO + "Expect: 100-continue\r\nContent-Length: ";
        assertEquals(100, status(send(head + "5\r\n\r\n")));
        assertEquals(413, status(send(head + "2000000\r\n\r\n")));
    }

    @Test
    void aStalledClientIsClosedAndOneThatWaitsForItsAnswerIsNot() {
        List<EmbeddedChannel> clients = List.of(send(ECHO), send(SLOW));
        for (EmbeddedChannel client : clients) {
            client.advanceTimeBy(Connections.MAX_IDLE.toSeconds(), TimeUnit.SECONDS);
            client.runPendingTasks();
        }
        assertEquals(
                List.of(false, true),
                clients.stream().map(EmbeddedChannel::isOpen).toList());
    }

    @Test
    void unfinishedBodiesShareOneBoundAndFreeItWhenTheyEnd() {
        int most = IncomingRequest.MAX_BODY_BYTES;
        String unfinished = CHUNKED + Integer.toHexString(most) + "\r\n" + "x".repeat(most) + "\r\n";
        String lastByte = "1\r\nx\r\n0\r\n\r\n";
        assertEquals(413, status(send(unfinished + lastByte)));
        List<EmbeddedChannel> stalled = Stream.generate(() -> send(unfinished))
                .limit(Connections.MAX_BUFFERED_BYTES / most)
                .toList();
        assertEquals(429, status(send(CHUNKED + lastByte)));
        stalled.get(0).finishAndReleaseAll();
        assertEquals(200, status(send(CHUNKED + lastByte)));
    }

    @Test
    void aConnectionAboveTheBoundGets429UntilAnotherEnds() {
        EmbeddedChannel first = send("");
        IntStream.range(1, Connections.MAX_CONNECTIONS).forEach(i -> send(""));
        assertEquals(429, status(new EmbeddedChannel(server)));
        first.finishAndReleaseAll();
        assertEquals(200, status(send(ECHO + "\r\n")));
    }

    private EmbeddedChannel send(String text) {
        EmbeddedChannel client = new EmbeddedChannel(server);
        if (!text.isEmpty()) {
            client.writeInbound(Unpooled.wrappedBuffer(text.getBytes(UTF_8)));
        }
        return client;
    }

    private static int status(EmbeddedChannel client) {
        return Integer.parseInt(received(client).substring(9, 12));
    }

    private static String received(EmbeddedChannel client) {
        client.runPendingTasks();
        StringBuilder text = new StringBuilder();
        for (ByteBuf part = client.readOutbound(); part != null; part = client.readOutbound()) {
            text.append(part.toString(UTF_8));
            part.release();
        }
        return text.toString();
    }
}
