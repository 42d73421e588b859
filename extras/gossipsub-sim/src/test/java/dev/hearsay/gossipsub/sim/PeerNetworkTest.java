package dev.hearsay.gossipsub.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.router.RouterConfig;
import dev.hearsay.gossipsub.router.Rpc;
import dev.hearsay.sim.Latency;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The simulated network itself: time, links and repeatability. */
class PeerNetworkTest {
    private static final RouterConfig DEFAULTS = RouterConfig.builder().build();
    private static final int MEGABYTE = 1_000_000;

    /** A megabyte a second. */
    private static final double SLOW = 8e6;

    private static final double FAST = 8e9;

    private final PeerNetwork network = new PeerNetwork(1).latency(Latency.fixed(Duration.ofMillis(50)));
    private final List<SimPeer> peers = network.add(3, DEFAULTS);
    private final SimPeer hub = peers.get(0);
    private final Deliveries deliveries = network.observe(new Deliveries(peers));

    private void connectToHub() {
        network.dial(peers, List.of(hub), 1);
        network.run(Duration.ofSeconds(3));
    }

    @Test
    void aHopTakesItsLatencyAndTheValidation() {
        connectToHub();
        peers.get(1).publish(100);
        network.run(Duration.ofSeconds(1));
        assertEquals(51, deliveries.delayMillis(0.5));
        assertEquals(102, deliveries.delayMillis(1));
    }

    @Test
    void connectionsShareTheUplink() {
        hub.limit(SLOW, FAST);
        connectToHub();
        hub.publish(MEGABYTE);
        network.run(Duration.ofSeconds(3));
        assertEquals(2050, deliveries.delayMillis(0.5), 20);
        assertEquals(2050, deliveries.delayMillis(1), 20);
    }

    @Test
    void sendersShareTheDownlink() {
        hub.limit(FAST, SLOW);
        connectToHub();
        Deliveries atHub = network.observe(new Deliveries(List.of(hub)));
        peers.get(1).publish(MEGABYTE);
        peers.get(2).publish(MEGABYTE);
        network.run(Duration.ofSeconds(4));
        assertEquals(0, atHub.lost());
        assertEquals(2050, atHub.delayMillis(1), 20);
    }

    @Test
    void aQueuedCopyIsCancelledAndOneThatHasBegunIsNot() {
        hub.limit(SLOW, FAST);
        connectToHub();
        Channel channel = new Channel(hub, peers.get(1), 0);
        List<Publication> two =
                List.of(network.newPublication(hub, MEGABYTE, true), network.newPublication(hub, MEGABYTE, true));
        two.forEach(each -> channel.send(Rpc.of(each.message()), each.id()));
        two.forEach(each -> channel.cancel(each.id()));
        network.run(Duration.ofSeconds(5));
        assertEquals(1, (double) network.bytesSent() / MEGABYTE, 0.01);
    }

    @Test
    void aFullQueueDropsAndCounts() {
        hub.limit(SLOW, FAST);
        connectToHub();
        IntStream.range(0, 18).forEach(i -> hub.publish(MEGABYTE));
        assertEquals(2, hub.router().dropped(DropReason.SEND_QUEUE_FULL));
    }

    @Test
    void aSeedRepeatsARun() {
        assertEquals(trace(1), trace(1));
        assertNotEquals(trace(1), trace(2));
    }

    private static long trace(long seed) {
        return AttackRun.of(Attack.COLD_BOOT, Defense.SCORED, 12, 4, seed).traceHash();
    }
}
