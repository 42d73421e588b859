package dev.hearsay.agent.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.http.server.HttpLimits;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** HTTP/1.1 itself, as bytes on a socket. */
@Tag("slow")
class HttpConnectionTest {
    private static final String HOST = "Host: localhost\r\n";
    private static final String LIVE = "GET /livez HTTP/1.1\r\n" + HOST;
    private static final String LAST = LIVE + "Connection: close\r\n\r\n";
    private static final String EVENT = "POST /v1/events HTTP/1.1\r\n" + HOST + "Content-Type: application/json\r\n";
    private static final String CHUNKED = EVENT + "Transfer-Encoding: chunked\r\n\r\n";
    private static final String JSON = "{\"name\":\"x\"}";

    private static Site site;

    @BeforeAll
    static void start() throws IOException {
        site = new Site();
    }

    @AfterAll
    static void stop() {
        site.close();
    }

    @ParameterizedTest
    @CsvSource({
        "/livez/, 200",
        "/livez#x, 200",
        "http://localhost/livez, 200",
        "http://other.test/livez, 400",
        "/livez//, 404",
        "/%6civez, 404",
        "/v1/members/real%31, 200",
        "/v1/members/.., 404",
        "/v1/../../livez, 400",
        "/v1/members/%u0041, 400",
        "/v1/members/%00, 400",
        "/v1/members/a|b, 400",
        "/v1/members?name=100%, 400",
        "livez, 400"
    })
    void aTargetIsMatchedAsItIsWritten(String target, int status) throws IOException {
        assertEquals(List.of(status), statuses(site.raw(LAST.replace("/livez", target))));
    }

    @Test
    void aMalformedHeadIsRefusedAndEndsTheConnection() throws IOException {
        for (String head : List.of(
                "GET /livez HTTP/1.1\r\n",
                LIVE + HOST,
                LIVE + "Transfer-Encoding: gzip\r\n",
                EVENT + "Transfer-Encoding: chunked\r\nContent-Length: 5\r\n")) {
            assertEquals(List.of(400), statuses(site.raw(head + "\r\n" + LAST)), head);
        }
        assertEquals(List.of(414), statuses(site.raw(LAST.replace("livez", "x".repeat(9000)))));
        assertEquals(List.of(417), statuses(site.raw(LIVE + "Expect: more\r\n\r\n")));
    }

    @Test
    void aScriptMaySpeakHttp10WithBareLineFeeds() throws IOException {
        assertTrue(site.raw("GET /livez HTTP/1.0\n\n").endsWith("\r\n\r\nok\n"));
    }

    @Test
    void aTrailingSlashHasTheMethodsOfItsPath() throws IOException {
        assertTrue(site.raw(LAST.replace("GET /livez", "POST /livez/")).contains("Allow: GET, HEAD\r\n"));
    }

    @Test
    void pipelinedRequestsAreAnsweredInOrder() throws IOException {
        String head = "HEAD /v1/nothing HTTP/1.1\r\n" + HOST + "\r\n";
        String post = EVENT + "Expect: 100-continue\r\nContent-Length: 12\r\n\r\n" + JSON;
        String said = site.raw(head + post + LAST);
        assertEquals(List.of(404, 100, 202, 200), statuses(said));
        assertFalse(said.contains("not_found"), said);
        assertEquals(Collections.nCopies(101, 200), statuses(site.raw((LIVE + "\r\n").repeat(100) + LAST)));
    }

    @Test
    void aBodyMayBeLongerThanTheQueueAndItsClientMayHalfClose() throws IOException {
        try (Socket client = send(site, EVENT + "Content-Length: 500012\r\n\r\n" + " ".repeat(500_000) + JSON)) {
            client.shutdownOutput();
            assertEquals(List.of(202), statuses(received(client)));
        }
    }

    @Test
    void aClientThatStillSendsGetsItsRefusal() throws IOException {
        String post = EVENT + "Content-Length: 8000000\r\n\r\n" + " ".repeat(8_000_000);
        assertEquals(List.of(413), statuses(site.raw(post)));
    }

    @Test
    void aBrokenBodyIsNoSuccess() throws IOException {
        assertEquals(List.of(400), statuses(site.raw(CHUNKED + "zz\r\n")));
        assertEquals(List.of(400), statuses(site.raw(CHUNKED + "c\n" + JSON + "\n0\n\n" + LAST)));
        try (Socket client = send(site, EVENT + "Content-Length: 13\r\n\r\n" + JSON)) {
            client.shutdownOutput();
            assertEquals(List.of(400), statuses(received(client)));
        }
    }

    @Test
    void silenceEndsAConnection() throws IOException {
        Duration idle = Duration.ofSeconds(1);
        try (Site small = new Site(new HttpLimits(1000, 2000, 9, 9, 9, idle, idle));
                Socket inHead = send(small, "GET /li");
                Socket inBody = send(small, EVENT + "Content-Length: 12\r\n\r\n{")) {
            assertEquals("", received(inHead));
            assertEquals(List.of(400), statuses(received(inBody)));
        }
    }

    @Test
    void aConnectionAboveTheLimitWaitsUntilAnotherEnds() throws IOException {
        Duration idle = Duration.ofMinutes(1);
        try (Site small = new Site(new HttpLimits(1000, 2000, 9, 9, 1, idle, idle));
                Socket first = send(small, "");
                Socket second = send(small, LAST)) {
            first.getOutputStream().write(((LIVE + "\r\n").repeat(20) + LAST).getBytes(ISO_8859_1));
            assertEquals(21, statuses(received(first)).size());
            assertEquals(0, second.getInputStream().available());
            first.shutdownOutput();
            assertEquals(List.of(200), statuses(received(second)));
        }
    }

    private static Socket send(Site to, String text) throws IOException {
        Socket socket =
                new Socket(to.server.address().getAddress(), to.server.address().getPort());
        socket.setSoTimeout(60_000);
        socket.getOutputStream().write(text.getBytes(ISO_8859_1));
        return socket;
    }

    private static String received(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
    }

    private static List<Integer> statuses(String answers) {
        return Pattern.compile("HTTP/1.1 (\\d{3}) ")
                .matcher(answers)
                .results()
                .map(found -> Integer.valueOf(found.group(1)))
                .toList();
    }
}
