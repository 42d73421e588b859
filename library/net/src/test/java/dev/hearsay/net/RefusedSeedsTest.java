package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.Hearsay;
import dev.hearsay.TransportMode;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.api.Seeds;
import dev.hearsay.core.Config;
import dev.hearsay.node.feature.NodeLifecycle;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A member tells a seed that refuses it from one that is absent. */
@Tag("slow")
class RefusedSeedsTest {
    @TempDir
    Path folder;

    private final Nodes nodes = new Nodes();

    @AfterEach
    void stop() {
        nodes.close();
    }

    @ParameterizedTest
    @CsvSource({
        "keyA, keyB, key", "udp, keyA, key", "keyA, udp, key", "tls, tls, certificate",
        "tls, udp, transport", "tls, tcp, transport", "udp, tls, transport", "tcp, tls, transport",
        "mixed, tls, transport", "udp, tcp, transport", "tcp, udp, settings"
    })
    void aRefusedMemberIsNotReady(String own, String seeds, String refused) throws IOException {
        assertRefused(start("new", own), start("seed", seeds), refused);
    }

    @Test
    void aCertificateThatOnlyTheSeedRejectsIsARefusal() throws IOException {
        TestCa ca = new TestCa(folder);
        assertRefused(
                nodes.start(builder("b").tls(TestCa.config(ca.issue("b")))),
                nodes.start(builder("a").tls(TestCa.config(ca.issue("a")).withPeers("a.test"))),
                "certificate");
    }

    @ParameterizedTest
    @ValueSource(strings = {"udp", "tcp", "tls"})
    void aProxyWithoutABackendIsAbsent(String own) throws IOException {
        try (ServerSocket proxy = Nodes.silent()) {
            Cluster first = start("first", own);
            var _ = first.join("127.0.0.1:" + proxy.getLocalPort());
            proxy.accept().close();
            Await.until("it is ready", () -> first.feature(NodeLifecycle.class).phase() == Phase.READY);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"udp", "tcp", "tls"})
    void aSeedThatAcceptsButDoesNotAnswerIsStalled(String own) throws IOException {
        try (ServerSocket paused = Nodes.silent()) {
            Config hasty = Config.lan().toBuilder()
                    .streamTimeout(Duration.ofSeconds(2))
                    .build();
            Cluster node = start(builder("new").config(hasty), "new", own);
            node.seeds(Seeds.of("127.0.0.1:" + paused.getLocalPort()));
            NodeLifecycle life = node.feature(NodeLifecycle.class);
            Await.until("it waits for the seed", () -> life.reason().contains("does not answer"));
            life.ignoreRefusals();
            Await.until("it is ready", () -> life.phase() == Phase.READY);
        }
    }

    private static void assertRefused(Cluster node, Cluster seed, String refused) {
        String failures = node.join(Nodes.address(seed)).join().failures();
        assertEquals(
                "the cluster refuses this member's " + refused,
                node.feature(NodeLifecycle.class).obstacle().summary(),
                failures);
        assertEquals(Phase.SEARCHING, node.feature(NodeLifecycle.class).phase());
    }

    private static Hearsay.Builder builder(String name) {
        return Nodes.builder(name).config(Config.lan());
    }

    private Cluster start(String name, String kind) throws IOException {
        return start(builder(name), name, kind);
    }

    /** Each member with TLS has its own CA. */
    private Cluster start(Hearsay.Builder builder, String name, String kind) throws IOException {
        return nodes.start(
                switch (kind) {
                    case "keyA", "keyB" -> builder.encrypt(kind.repeat(8));
                    case "tls" -> builder.tls(TestCa.config(new TestCa(folder).issue(name)));
                    default -> builder.transport(TransportMode.valueOf(kind.toUpperCase(Locale.ROOT)));
                });
    }
}
