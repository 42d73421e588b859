package dev.hearsay.net;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.TransportMode;
import dev.hearsay.api.Admission;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.core.Config;
import dev.hearsay.core.Message;
import dev.hearsay.wire.DropCounters;
import dev.hearsay.wire.PacketCodec;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A seed that has many slow joins to answer reads its packets between them, or it would look dead. */
class PacketsFirstTest {
    private static final int JOINS = 16;

    /** By this join, all others are ready to be read. */
    private static final int JOIN_WITH_PACKET = 4;

    private final AtomicInteger joins = new AtomicInteger();
    private volatile Runnable duringJoin = () -> {};

    @ParameterizedTest
    @EnumSource(names = {"UDP", "TCP"})
    void aPacketWaitsForAtMostOneFurtherJoin(TransportMode transport) throws Exception {
        try (Nodes seeds = Nodes.onOneLoop();
                Nodes peers = Nodes.onOneLoop()) {
            Cluster seed = seeds.start(Nodes.builder("seed")
                    .config(Config.lan())
                    .transport(transport)
                    .admission(new SlowAdmission()));
            Cluster peer =
                    peers.start(Nodes.builder("peer").config(Config.lan()).transport(transport));
            Nodes.join(peer, seed);
            CompletableFuture<Integer> connected = joinsUntil(seed, false, "first");
            var _ = peer.event("first", new byte[0]);
            connected.get(30, SECONDS);

            CompletableFuture<Integer> sent = joinsUntil(peer, true, "second");
            CompletableFuture<Integer> read = joinsUntil(seed, false, "second");
            duringJoin = () -> {
                if (joins.incrementAndGet() == JOIN_WITH_PACKET) {
                    var _ = peer.event("second", new byte[0]);
                    sent.orTimeout(30, SECONDS).join();
                    // The peer flushes its packets at the end of that turn.
                    peers.loop().submit(() -> {}).syncUninterruptibly();
                }
                burnTime();
            };
            for (int i = 0; i < JOINS; i++) {
                var _ = peer.join(Nodes.address(seed));
            }

            int further = read.get(30, SECONDS) - JOIN_WITH_PACKET;
            assertTrue(further <= 1, further + " joins came first");
        }
    }

    @Test
    void anAckDoesNotWaitForThePacketsBehindItsPing() throws Exception {
        try (Nodes nodes = Nodes.onOneLoop();
                DatagramSocket pinger = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            Cluster member = nodes.start(Nodes.builder("member").transport(TransportMode.UDP));
            byte[] ping = new PacketCodec(new DropCounters()).encode(new Message.Ping(1, "member", "", null));
            CompletableFuture<Void> queued = new CompletableFuture<>();
            CompletableFuture<Void> acked = new CompletableFuture<>();
            AtomicInteger read = new AtomicInteger();
            ((NetCluster) member).watchPackets((sent, _, _) -> {
                if (!sent) {
                    burnTime();
                    // The batch ends only after the first ack has arrived.
                    (read.incrementAndGet() == 1 ? queued : acked).join();
                }
            });
            try {
                for (int i = 0; i < 2; i++) {
                    pinger.send(new DatagramPacket(ping, ping.length, pinger.getLocalAddress(), Nodes.port(member)));
                }
                queued.complete(null);
                pinger.setSoTimeout(10_000);

                assertDoesNotThrow(() -> pinger.receive(new DatagramPacket(new byte[1500], 1500)));
            } finally {
                queued.complete(null);
                acked.complete(null);
            }
        }
    }

    /** Completes with the number of joins so far, when the member sends or reads that event. */
    private CompletableFuture<Integer> joinsUntil(Cluster member, boolean sends, String event) {
        CompletableFuture<Integer> count = new CompletableFuture<>();
        ((NetCluster) member).watchPackets((sent, _, message) -> {
            if (sent == sends && hasEvent(message, event)) {
                count.complete(joins.get());
            }
        });
        return count;
    }

    private static boolean hasEvent(Message message, String name) {
        return message instanceof Message.Compound compound
                ? compound.parts().stream().anyMatch(part -> hasEvent(part, name))
                : message instanceof Message.UserEvent event && event.name().equals(name);
    }

    /** Stands in for a slow processor. */
    private static void burnTime() {
        long end = System.nanoTime() + MILLISECONDS.toNanos(20);
        while (end - System.nanoTime() > 0) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }

    private final class SlowAdmission implements Admission {
        @Override
        public Optional<String> refuseMerge(List<ClusterMember> members) {
            duringJoin.run();
            return Optional.empty();
        }
    }
}
