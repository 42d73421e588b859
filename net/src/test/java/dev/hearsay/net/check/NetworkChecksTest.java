package dev.hearsay.net.check;

import static dev.hearsay.api.service.HealthStatus.CRITICAL;
import static dev.hearsay.api.service.HealthStatus.PASSING;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.node.service.CheckRunner.Result;
import dev.hearsay.api.service.CheckState;
import dev.hearsay.api.service.CheckTarget;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.net.transport.Transport;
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
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The test plays the server, byte by byte. examples/beside-grpc checks a real gRPC server. */
@Timeout(60)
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
        assertEquals(new Endpoint("my_app", 443), Endpoint.of(http("HTTPS://my_app/", false)));
        assertEquals(new Endpoint("::1", 81), Endpoint.of(http("http://[::1]:81", false)));
        for (String url : List.of("http://localhost:70000", "http://localhost:PORT/", "http://:80/")) {
            assertThrows(IllegalArgumentException.class, () -> Endpoint.of(http(url, false)), url);
        }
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

            var misnamed = get("https://127.0.0.1");
            assertThrows(IOException.class, () -> answer(OK));
            assertResult(CRITICAL, "No subject alternative names", misnamed);
        } finally {
            System.setProperties(before);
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

    private void answer(String response) throws IOException {
        try (Socket socket = server.accept()) {
            readHead(socket);
            socket.getOutputStream().write(response.getBytes(UTF_8));
        }
    }

    private static void readHead(Socket socket) throws IOException {
        BufferedReader request = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        String line;
        do {
            line = request.readLine();
        } while (!line.isEmpty());
    }

    private static void assertResult(HealthStatus status, String why, CompletableFuture<Result> run) throws Exception {
        Result result = run.get();
        assertEquals(status, result.status(), result.output());
        assertTrue(result.output().contains(why), result.output());
    }
}
