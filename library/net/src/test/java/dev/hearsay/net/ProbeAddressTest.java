package dev.hearsay.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.HearsayException;
import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.GracefulLeave.WhenLate;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an orchestrator sees of a member in plain Java. */
@Timeout(60)
class ProbeAddressTest {
    private final Nodes nodes = Nodes.onOneLoop();
    private final int port = Ports.free();

    @AfterEach
    void stop() {
        nodes.close();
    }

    private Hearsay.Builder probed() {
        return Nodes.builder("probed").probeAddress("127.0.0.1:" + port);
    }

    private String ask(String method, String path) throws IOException {
        var http = (HttpURLConnection)
                URI.create("http://127.0.0.1:" + port + path).toURL().openConnection();
        http.setRequestMethod(method);
        int status = http.getResponseCode();
        try (var body = status == 200 ? http.getInputStream() : http.getErrorStream()) {
            return (status + " " + new String(body.readAllBytes(), UTF_8)).strip();
        } finally {
            http.disconnect();
        }
    }

    private ServerSocket occupy(int number) throws IOException {
        return new ServerSocket(number, 1, InetAddress.getLoopbackAddress());
    }

    @Test
    void probesFollowTheMemberFromItsSearchToItsEnd() throws Exception {
        Cluster seed = nodes.start(Nodes.builder("seed"));
        Cluster member = nodes.start(probed().bootstrap(Bootstrap.NEVER).acceptTraffic(false));
        assertEquals("200 ok", ask("GET", "/livez"));
        assertEquals("503 this member is still joining its cluster", ask("GET", "/readyz"));
        assertTrue(ask("GET", "/metrics").contains("\nhearsay_services NaN\n"));

        member.join(Nodes.address(seed)).get();
        member.ready().get();
        assertEquals("503 the application accepts no traffic", ask("GET", "/readyz"));

        member.lifecycle().acceptTraffic(true);
        assertEquals("200 ok", ask("GET", "/readyz"));

        member.gracefulLeave().begin(WhenLate.WAIT).get();
        assertEquals("503 this member is leaving", ask("GET", "/readyz"));
        assertEquals("200 ok", ask("GET", "/livez"));

        member.close();
        occupy(port).close();
    }

    @Test
    void variableAsksForItAndNothingElseIsServed() throws Exception {
        nodes.start(Nodes.builder("probed").environment(Map.of("HEARSAY_PROBE_ADDR", "127.0.0.1:" + port)));

        assertEquals("200", ask("HEAD", "/readyz"));
        assertTrue(ask("GET", "/v1/members").startsWith("404"));
        assertTrue(ask("POST", "/readyz").startsWith("405"));
    }

    @Test
    void clientThatStallsFailsNoProbe() throws Exception {
        nodes.start(probed());
        try (Socket stalled = new Socket(InetAddress.getLoopbackAddress(), port)) {
            stalled.getOutputStream().write("GET /livez HT".getBytes(UTF_8));

            assertEquals("200 ok", ask("GET", "/livez"));
        }
    }

    @Test
    void takenPortFailsTheStartAndAFailedStartFreesThePort() throws Exception {
        try (ServerSocket taken = occupy(port)) {
            var refused = assertThrows(HearsayException.class, () -> nodes.start(probed()));
            assertTrue(refused.getMessage().contains("probes on 127.0.0.1:" + taken.getLocalPort()));
        }
        try (ServerSocket taken = occupy(Ports.free())) {
            assertThrows(HearsayException.class, () -> nodes.start(probed().bind("127.0.0.1", taken.getLocalPort())));
        }
        occupy(port).close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ":7475", "http://0.0.0.0:7475", "0.0.0.0:70000"})
    void malformedAddressIsRefused(String address) {
        assertThrows(IllegalArgumentException.class, () -> Hearsay.builder().probeAddress(address));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restartTimeTurnsACloseButNoLeaveIntoARestart(boolean leaves) throws Exception {
        Cluster seed = nodes.start(Nodes.builder("seed"));
        Cluster member =
                nodes.start(Nodes.builder("member").seeds(Nodes.address(seed)).restartTime(Duration.ofMinutes(1)));
        member.ready().get();

        if (leaves) {
            member.leave().get();
        }
        member.close();

        Nodes.awaitStatus(seed, "member", leaves ? Status.LEFT : Status.LEAVING);
        assertEquals(!leaves, seed.member("member").orElseThrow().restarting());
    }
}
