package dev.hearsay.agent.http.server;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LargeBodyTest {
    @Test
    void aStreamedBodyMayExceedTheLimitAndItsAnswerKeepsOrderAndLength() throws Exception {
        Route echo = Route.of(HttpMethod.PUT, "/echo", "", LargeBodyTest::echo).takesStream();
        InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        byte[] body = new byte[3 * HttpLimits.DEFAULTS.bodyBytes()];
        new Random(1).nextBytes(body);
        try (Dispatcher server =
                Dispatcher.startOpen(any, HttpLimits.DEFAULTS, new RouteTable(List.of(echo), null, ""))) {
            HttpRequest request = HttpRequest.newBuilder(
                            URI.create("http://localhost:" + server.address().getPort() + "/echo"))
                    .timeout(Duration.ofMinutes(1))
                    .PUT(BodyPublishers.ofByteArray(body))
                    .build();
            HttpResponse<byte[]> answer = HttpClient.newHttpClient().send(request, BodyHandlers.ofByteArray());
            assertArrayEquals(body, answer.body());
            assertEquals(
                    body.length,
                    answer.headers().firstValueAsLong("Content-Length").orElse(-1));
        }
    }

    /** Mixes writes that are buffered with one that is not. */
    private static void echo(Call call) throws IOException {
        byte[] body = call.bodyStream().readAllBytes();
        call.response().header("Content-Length", body.length);
        OutputStream out = call.replyStream(Route.BYTES);
        out.write(body, 0, 10);
        out.write(body, 10, body.length - 20);
        out.write(body, body.length - 10, 10);
    }
}
