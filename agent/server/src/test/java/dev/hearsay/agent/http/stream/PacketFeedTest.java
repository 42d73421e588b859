package dev.hearsay.agent.http.stream;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.core.Address;
import dev.hearsay.core.Message;
import dev.hearsay.net.PacketWatcher;
import dev.hearsay.node.runtime.Endpoints;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** When the node is watched, and what is told of its packets. */
class PacketFeedTest {
    private static final Address PEER =
            Endpoints.toAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 7946));

    private final PacketFeed packets = new PacketFeed("test");
    private @Nullable PacketWatcher watcher;

    private Cluster.Subscription read() {
        return packets.read(next -> watcher = next);
    }

    @Test
    void theNodeIsWatchedOnlyWhileSomebodyReads() {
        Cluster.Subscription first = read();
        Cluster.Subscription second = read();
        first.close();
        assertNotNull(watcher);
        second.close();
        assertNull(watcher);
    }

    @Test
    void aPacketIsToldByItsKindsWithoutTheirContents() throws InterruptedException {
        read();
        List<Message> parts = List.of(
                new Message.Suspect("a", 1, "b"), new Message.Suspect("c", 1, "b"), new Message.Dead("d", 1, "b"));
        requireNonNull(watcher).onPacket(true, PEER, new Message.Compound(parts));
        assertEquals(
                "{'sent':true,'address':'127.0.0.1','port':7946,'carries':['suspect','failed']}",
                packets.feed()
                        .next(0, 0)
                        .entries()
                        .get(0)
                        .data()
                        .replace('"', '\'')
                        .replaceFirst("'at':'.*?',", ""));
    }

    @Test
    void aFloodIsSampled() {
        long began = System.nanoTime();
        read();
        for (int i = 0; i < 100_000; i++) {
            requireNonNull(watcher).onPacket(false, PEER, new Message.Nack(i));
        }
        long seconds = 1 + (System.nanoTime() - began) / 1_000_000_000;
        assertTrue(packets.feed().newest() <= seconds * PacketFeed.MAX_PER_SECOND);
    }
}
