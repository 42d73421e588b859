package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.TlsConfig;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Condition;
import dev.hearsay.api.message.RequestException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.core.Config;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The connections of the dialer to the acceptor stay unanswered, but both reach the relay. */
@Tag("slow")
class BrokenLinkOverTlsTest {
    private static final String DIALER = "127.0.0.2";
    private static final Duration LONG = Duration.ofMinutes(1);

    @TempDir
    Path folder;

    private final Nodes nodes = Nodes.onOneLoop();
    private PortMapping firewall;
    private Cluster dialer;
    private Cluster relay;
    private Cluster acceptor;

    private void start(UnaryOperator<TlsConfig> tls) throws Exception {
        Loopback.assumeAddress(DIALER);
        TestCa ca = new TestCa(folder);
        firewall = new PortMapping(nodes.loop());
        firewall.ignore(DIALER);
        dialer = nodes.start(builder("dialer", ca, tls).bind(DIALER, 0));
        relay = nodes.start(builder("relay", ca, tls));
        int port = Ports.free();
        acceptor = nodes.start(
                builder("acceptor", ca, tls).bind("127.0.0.1", port).advertise("127.0.0.1", firewall.port()));
        firewall.to(port);
        Nodes.join(acceptor, relay);
        Nodes.join(dialer, relay);
        Nodes.awaitAlive(List.of(dialer, relay, acceptor), 3);
    }

    private static Hearsay.Builder builder(String name, TestCa ca, UnaryOperator<TlsConfig> tls) throws IOException {
        return Nodes.builder(name).config(Config.lan()).tls(tls.apply(TestCa.config(ca.issue(name))));
    }

    @AfterEach
    void stop() throws IOException {
        if (acceptor != null) {
            // Its handoff needs the firewall, which needs the loop of the others.
            acceptor.close();
            firewall.close();
        }
        nodes.close();
    }

    @Test
    void callsTakeTheRelayAndAnOpenOneSurvivesTheReturn() throws Exception {
        start(tls -> tls);
        CompletableFuture<byte[]> reply = new CompletableFuture<>();
        acceptor.onRequestAsync(RequestType.of("slow"), request -> reply);
        // A busy machine can use up the time of the first handshake.
        Await.until(
                "a call succeeds",
                LONG,
                () -> dialer.request("acceptor", RequestType.ECHO, new byte[1])
                        .handle((echo, failure) -> failure == null)
                        .join());
        assertEchoes();
        assertTrue(relayedBytes() > 4 << 20);
        var open = dialer.request("acceptor", RequestType.of("slow").withTimeout(LONG), new byte[1]);
        awaitReports();

        heal();
        reply.complete(new byte[1]);
        assertEquals(1, open.join().length);
        long relayed = relayedBytes();
        assertEchoes();
        assertEquals(relayed, relayedBytes());
    }

    @Test
    void boundNamesKeepCallsOffTheRelayAndBothEndsReportTheCut() throws Exception {
        start(tls -> tls.withMemberName("{member}.test"));
        assertInstanceOf(
                RequestException.class,
                assertThrows(CompletionException.class, this::assertEchoes).getCause());
        awaitReports();
        assertTrue(report(dialer).contains("bind names"), report(dialer));
        dialer.state().confirmedByAll().counter("n").add(1).join();
        assertEquals(1, acceptor.state().counter("n").value());

        heal();
        assertEquals(0, relayedBytes());
    }

    private void assertEchoes() {
        byte[] payload = new byte[2 << 20];
        new Random(1).nextBytes(payload);
        assertArrayEquals(
                payload,
                dialer.request("acceptor", RequestType.ECHO.withTimeout(LONG), payload)
                        .join());
    }

    private void awaitReports() {
        Await.until("the dialer reports", LONG, () -> report(dialer).contains("'acceptor' only through 'relay'"));
        Await.until("the acceptor reports", LONG, () -> report(acceptor).contains("'dialer' only through 'relay'"));
    }

    private void heal() {
        firewall.ignore("");
        Await.until("the reports end", LONG, () -> (report(dialer) + report(acceptor)).isEmpty());
    }

    private static String report(Cluster member) {
        return member.conditions().current().stream()
                .filter(condition -> condition.name().equals("link_broken"))
                .map(Condition::detail)
                .collect(Collectors.joining());
    }

    private long relayedBytes() {
        return Long.parseLong(relay.stats().getOrDefault("hearsay.link_bytes_relayed", "0"));
    }
}
