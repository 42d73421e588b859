package dev.hearsay.net.check;

import static dev.hearsay.api.service.HealthStatus.CRITICAL;
import static dev.hearsay.api.service.HealthStatus.PASSING;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.CheckState;
import dev.hearsay.api.service.CheckTarget;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.net.transport.Transport;
import dev.hearsay.node.service.CheckRunner.Result;
import dev.hearsay.node.text.HostPort;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import javax.net.ServerSocketFactory;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The test plays the server, byte by byte. tests/beside-grpc checks a real gRPC server. */
@Timeout(60)
@Tag("slow")
class NetworkChecksTest {
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nup";

    private final NetworkChecks checks = new NetworkChecks(Transport.best(), Thread::new, 2);
    private ServerSocket server;

    NetworkChecksTest() throws IOException {
        server = listen(ServerSocketFactory.getDefault());
    }

    @AfterEach
    void close() throws IOException {
        checks.close();
        server.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            HTTP/1.1 200 OK|Content-Length: 2||up; PASSING; 200 OK Output: up
            HTTP/1.0 200 OK||up; PASSING; 200 OK Output: up
            HTTP/1.1 103 Early Hints||HTTP/1.1 204 No Content||; PASSING; 204 No Content
            HTTP/1.1 200 OK|Content-Length: 9||up; PASSING; 200 OK (the body is incomplete) Output: up
            HTTP/1.1 429 Slow Down||; WARNING; 429 Slow Down
            HTTP/1.1 503 Down|Transfer-Encoding: chunked||3|no |4|disk|0||; CRITICAL; 503 Down Output: no disk
            HTTP/1.1 302 Found|Location: /login||; CRITICAL; 302 Found (redirects are not followed)
            HTTP/1.1 200 O\205K|Content-Length: 0||; PASSING; 200 O
            HTTP/1.1 200|content-length:0||; PASSING; 200 Output:
            'HTTP/1.1 200 OK|transfer-encoding: Chunked||A;x=y|0123456789|0||'; PASSING; 200 OK Output: 0123456789
            HTTP/1.1 200 OK|Transfer-Encoding: chunked||-1|; PASSING; 200 OK (the body is incomplete)
            HTTP/1.1 200 OK|Content-Length: many||; CRITICAL; the response is not valid HTTP
            HTTP/1.1 200 OK|Content-Le; CRITICAL; the server closed the connection
            -ERR unknown command|; CRITICAL; the response is not valid HTTP
            ''; CRITICAL; the server closed the connection without a response
            """)
    void the_status_code_decides(String response, HealthStatus status, String why) throws Exception {
        var run = get("http://127.0.0.1");
        answer(response.replace("|", "\r\n"));
        assertResult(status, "HTTP GET http://127.0.0.1:" + port() + "/health: " + why, run);
    }

    @Test
    void a_request_is_sent_as_defined_and_its_secrets_stay_out_of_the_output() throws Exception {
        URI uri = URI.create("http://ann:s%40cret@localhost:" + port() + "/é?token=t");
        var headers = Map.of("host", List.of("shop"), "X-Zone", List.of("a", "東"));
        var run = checks.run(new CheckTarget.Http(uri, "POST", headers, "{}", false), LONG);
        try (Socket socket = server.accept()) {
            socket.getOutputStream().write(OK.getBytes(UTF_8));
            assertEquals(
                    """
                    POST /%C3%A9?token=t HTTP/1.1
                    Accept: text/plain, text/*, */*
                    Authorization: Basic YW5uOnNAY3JldA==
                    Connection: close
                    Content-Length: 2
                    host: shop
                    User-Agent: Hearsay Health Check
                    X-Zone: a
                    X-Zone: 東

                    {}""".replace("\n", "\r\n"),
                    new String(socket.getInputStream().readAllBytes(), UTF_8));
        }
        assertEquals(new Result(PASSING, "HTTP POST http://localhost:" + port() + "/é: 200 OK Output: up"), run.get());
    }

    @Test
    void a_url_may_have_an_underscore_or_an_ipv6_address_but_no_wrong_port() {
        assertEquals(new HostPort("my_app", 443), HttpAttempt.endpointOf(http("HTTPS://my_app/", false)));
        assertEquals(new HostPort("::1", 81), HttpAttempt.endpointOf(http("http://[::1]:81", false)));
        for (String url : List.of("http://localhost:70000", "http://localhost:PORT/", "http://:80/")) {
            assertThrows(IllegalArgumentException.class, () -> HttpAttempt.endpointOf(http(url, false)), url);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            http://a/x?q={"b":1|2}&r=5%; http://a/x?q=%7B%22b%22:1%7C2%7D&r=5%25
            http://u:p@ss@[::1]:80/a b[0]?c[0]=%2F; http://u:p%40ss@[::1]:80/a%20b%5B0%5D?c[0]=%2F
            http://a/é%252F#top; http://a/é%252F#top
            """)
    void a_url_gets_the_escapes_that_it_lacks(String written, String valid) {
        assertEquals(URI.create(valid), ((CheckTarget.Http) Check.http(written).target()).uri());
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            301; /health/; GET /health/
            302; ?Full={1}; GET /a/health?Full=%7B1%7D
            303; ../Up; GET /Up
            307; ready; POST /a/ready
            308; http://LOCALHOST:PORT; POST /
            """)
    void a_redirect_to_the_same_host_is_followed(int code, String location, String request) throws Exception {
        URI uri = URI.create("http://localhost:" + port() + "/a/health");
        var run = checks.run(new CheckTarget.Http(uri, "POST", Map.of(), "", false).withRedirects(true), LONG);
        answer(redirect(code, location.replace("PORT", String.valueOf(port()))));
        List<String> head = answer(OK);
        assertEquals(request + " HTTP/1.1", head.get(0));
        assertTrue(head.stream().noneMatch(header -> header.startsWith(":")), head.toString());
        assertResult(PASSING, "200 OK", run);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            http://127.0.0.2/; 1; another host, 127.0.0.2, is not followed
            ftp://127.0.0.1/; 1; no HTTP URL
            ''; 1; no Location
            /again; 11; stopped after 10 redirects
            """)
    void a_redirect_that_leads_nowhere_is_critical(String location, int times, String why) throws Exception {
        var run = checks.run(http("http://127.0.0.1:" + port(), false).withRedirects(true), LONG);
        for (int i = 0; i < times; i++) {
            answer(redirect(302, location));
        }
        assertResult(CRITICAL, why, run);
    }

    @Test
    void cancelling_a_run_ends_the_request_after_its_redirect() throws Exception {
        var run = checks.run(http("http://127.0.0.1:" + port(), false).withRedirects(true), LONG);
        answer(redirect(302, "/slow"));
        try (Socket socket = server.accept()) {
            readHead(socket);
            run.cancel(true);
            assertEquals(-1, socket.getInputStream().read());
        }
    }

    private static String redirect(int code, String location) {
        return "HTTP/1.1 " + code + " Moved\r\nLocation: " + location + "\r\nContent-Length: 0\r\n\r\n";
    }

    @Test
    void an_endless_body_is_cut_off() throws Exception {
        var run = get("http://127.0.0.1");
        try (Socket socket = server.accept()) {
            socket.getOutputStream()
                    .write(("HTTP/1.1 200 OK\r\n\r\n" + "x".repeat(HttpResponseParser.MAX_BYTES)).getBytes(UTF_8));
            assertTrue(run.get().output().endsWith("200 OK Output: " + "x".repeat(CheckState.MAX_OUTPUT_BYTES)));
        }
    }

    @Test
    void endless_headers_are_critical() throws Exception {
        var run = get("http://127.0.0.1");
        answer("HTTP/1.1 200 OK\r\nX: " + "x".repeat(HttpResponseParser.MAX_BYTES - 20));
        assertResult(CRITICAL, "its headers exceed 256 KiB", run);
    }

    @Test
    void a_response_to_head_has_no_body() throws Exception {
        var run = checks.run(
                new CheckTarget.Http(URI.create("http://127.0.0.1:" + port()), "HEAD", Map.of(), "", false), LONG);
        answer("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n");
        assertResult(PASSING, "200 OK Output:", run);
    }

    @Test
    void a_tcp_check_passes_while_the_port_is_open() throws Exception {
        CheckTarget target = new CheckTarget.Tcp("127.0.0.1", port());
        assertResult(PASSING, "TCP connect 127.0.0.1:" + port() + ": Success", checks.run(target, LONG));
        server.close();
        assertResult(CRITICAL, "Connection refused", checks.run(target, LONG));
    }

    @Test
    void a_check_that_waits_for_hanging_ones_loses_none_of_its_time() throws Exception {
        CheckTarget silent = http("http://127.0.0.1:" + port(), false);
        var hanging = checks.run(silent, LONG);
        var timingOut = checks.run(silent, Duration.ofMillis(1100));
        var healthy = checks.run(new CheckTarget.Tcp("127.0.0.1", port()), Duration.ofSeconds(1));

        assertResult(PASSING, "Success", healthy);
        assertTrue(timingOut.isDone());
        assertResult(CRITICAL, " within 1100ms", timingOut);
        assertFalse(hanging.isDone());
    }

    @Test
    void a_cancelled_run_gives_up_its_connection_and_its_turn() throws Exception {
        for (int i = 0; i < 3; i++) {
            var run = get("http://127.0.0.1");
            try (Socket socket = server.accept()) {
                readHead(socket);
                run.cancel(true);
                assertEquals(-1, socket.getInputStream().read());
            }
        }
    }

    @Test
    void a_server_of_another_protocol_is_named_as_such() throws Exception {
        var grpc = checks.run(new CheckTarget.Grpc("127.0.0.1", port(), "", false, false), LONG);
        assertRefusesPlainHttp("not valid HTTP/2", grpc);
        assertRefusesPlainHttp("does not speak TLS", get("https://127.0.0.1"));
    }

    private void assertRefusesPlainHttp(String why, CompletableFuture<Result> run) throws Exception {
        try (Socket socket = server.accept()) {
            socket.getOutputStream().write(OK.getBytes(UTF_8));
            assertResult(CRITICAL, why, run);
        }
    }

    @Test
    void a_certificate_needs_trust_and_the_right_name_unless_verification_is_skipped(@TempDir Path folder)
            throws Exception {
        Path store = folder.resolve("localhost.p12");
        server.close();
        server = listen(selfSigned(store).getServerSocketFactory());

        var skipping = checks.run(http("https://127.0.0.1:" + port(), true), LONG);
        answer(OK);
        assertResult(PASSING, "200 OK", skipping);

        assertEquals(List.of(), serverNames(http("https://127.0.0.1:" + port(), true)));
        assertEquals(List.of("localhost"), serverNames(http("https://localhost:" + port(), true)));
        assertEquals(
                List.of("shop"),
                serverNames(new CheckTarget.Grpc("127.0.0.1", port(), "", true, true).withTlsServerName("shop.")));

        var untrusted = get("https://localhost");
        assertThrows(IOException.class, () -> answer(OK));
        assertResult(CRITICAL, "the certificate is not accepted", untrusted);

        var before = (Properties) System.getProperties().clone();
        System.setProperty("javax.net.ssl.trustStore", store.toString());
        System.setProperty("javax.net.ssl.trustStorePassword", "secret");
        try {
            var trusted = get("https://localhost");
            answer(OK);
            assertResult(PASSING, "200 OK", trusted);

            var named = checks.run(http("https://127.0.0.1:" + port(), false).withTlsServerName("localhost"), LONG);
            answer(OK);
            assertResult(PASSING, "200 OK", named);

            var misnamed = get("https://127.0.0.1");
            assertThrows(IOException.class, () -> answer(OK));
            assertResult(CRITICAL, "No subject alternative names", misnamed);
        } finally {
            System.setProperties(before);
        }
    }

    /** Returns the names that the check asks for in its handshake. */
    private List<String> serverNames(CheckTarget target) throws IOException {
        var run = checks.run(target, LONG);
        try (SSLSocket socket = (SSLSocket) server.accept()) {
            return ((ExtendedSSLSession) socket.getSession())
                    .getRequestedServerNames().stream()
                            .map(name -> new String(name.getEncoded(), UTF_8))
                            .toList();
        } finally {
            run.cancel(true);
        }
    }

    private static SSLContext selfSigned(Path store) throws Exception {
        List<String> keytool = new ArrayList<>(
                List.of(System.getProperty("java.home") + "/bin/keytool", "-keystore", store.toString()));
        keytool.addAll(List.of("-genkeypair -keyalg EC -dname CN=localhost -storepass secret".split(" ")));
        assertEquals(0, new ProcessBuilder(keytool).start().waitFor());
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(KeyStore.getInstance(store.toFile(), "secret".toCharArray()), "secret".toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    private static ServerSocket listen(ServerSocketFactory factory) throws IOException {
        ServerSocket socket = factory.createServerSocket(0, 16, InetAddress.getLoopbackAddress());
        socket.setSoTimeout(30_000);
        return socket;
    }

    private int port() {
        return server.getLocalPort();
    }

    private CompletableFuture<Result> get(String schemeAndHost) {
        return checks.run(http(schemeAndHost + ":" + port() + "/health", false), LONG);
    }

    private static CheckTarget.Http http(String url, boolean skipVerify) {
        return new CheckTarget.Http(URI.create(url), "GET", Map.of(), "", skipVerify);
    }

    /** Returns the lines of the request's head. */
    private List<String> answer(String response) throws IOException {
        try (Socket socket = server.accept()) {
            List<String> head = readHead(socket);
            socket.getOutputStream().write(response.getBytes(UTF_8));
            return head;
        }
    }

    private static List<String> readHead(Socket socket) throws IOException {
        BufferedReader request = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        List<String> head = new ArrayList<>();
        for (String line = request.readLine(); !line.isEmpty(); line = request.readLine()) {
            head.add(line);
        }
        return head;
    }

    private static void assertResult(HealthStatus status, String why, CompletableFuture<Result> run) throws Exception {
        Result result = run.get();
        assertEquals(status, result.status(), result.output());
        assertTrue(result.output().contains(why), result.output());
    }
}
