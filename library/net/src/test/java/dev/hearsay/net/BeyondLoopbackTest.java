package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster;
import dev.hearsay.node.feature.NodeLifecycle;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The start of a lone member that other machines could reach. It only advertises that address, and listens on loopback. */
@Tag("slow")
class BeyondLoopbackTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final Nodes nodes = Nodes.onOneLoop();
    private final int port = Ports.free();

    @AfterEach
    void stop() {
        nodes.close();
    }

    private Hearsay.Builder member(String advertised) {
        return Hearsay.builder()
                .name("first")
                .encrypt("cg8StVXbQJ0gPvMd9o7yrg==")
                .bind("127.0.0.1", port)
                .advertise(advertised);
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, AUTO, false",
        "192.0.2.1, AUTO, true",
        "192.0.2.1, MAJORITY, true",
        "192.0.2.1, ALWAYS, false"
    })
    void startWithoutSeedsListensForItsCluster(String advertised, Bootstrap mode, boolean listens) throws Exception {
        Cluster member = nodes.start(member(advertised).bootstrap(mode));

        assertEquals(listens, member.feature(NodeLifecycle.class).hasSearched());
        member.ready().get(1, TimeUnit.MINUTES);
    }

    @Test
    void seedOnLoopbackIsAwaited() {
        Cluster member = nodes.start(member("192.0.2.1").seeds("127.0.0.1:" + Ports.free()));

        Await.until(
                "it has decided",
                MINUTE,
                () -> member.ready().isDone() || member.lifecycle().reason().contains("0 of 1 have"));
        assertFalse(member.ready().isDone());
    }

    /** Another cluster pings the address of its failed member. Without seeds, such packets may be the only sign of its own. */
    @ParameterizedTest
    @CsvSource({"true", "false"})
    void packetsWithAnotherKeyHoldUpOnlyAMemberWithoutSeeds(boolean hasSeeds) throws Exception {
        Hearsay.Builder builder = member("192.0.2.1");
        Cluster member = nodes.start(hasSeeds ? builder.seeds("127.0.0.1:" + port) : builder);
        Cluster.Subscription untilPinged = member.lifecycle().hold();
        byte[] encrypted = new byte[64];
        encrypted[0] = 1;

        try (DatagramSocket stranger = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            Await.until("it has decided", MINUTE, () -> {
                stranger.send(new DatagramPacket(encrypted, encrypted.length, InetAddress.getLoopbackAddress(), port));
                if (!member.stats().containsKey("hearsay.condition_key_mismatch")) {
                    return false;
                }
                untilPinged.close();
                return member.ready().isDone() || member.lifecycle().reason().contains("a caller differ in key");
            });
        }
        assertEquals(hasSeeds, member.ready().isDone());
    }
}
