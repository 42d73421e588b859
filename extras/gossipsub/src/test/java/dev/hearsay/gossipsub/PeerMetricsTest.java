package dev.hearsay.gossipsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class PeerMetricsTest {
    @Test
    void metersFollowThePeerAndOutliveIt() {
        MeterRegistry registry = new SimpleMeterRegistry();
        Peer peer = Peer.builder().start();
        try (peer) {
            new PeerMetrics(peer).bindTo(registry);
            PeerTopic topic =
                    peer.topic("t").validate(message -> Verdict.REJECT).join();
            assertThrows(CompletionException.class, topic.publish("x")::join);
        }

        assertEquals(
                1,
                registry.get("hearsay.gossipsub.publishes_failed")
                        .functionCounter()
                        .count());
        assertEquals(
                peer.peers().size(),
                registry.get("hearsay.gossipsub.neighbors").gauge().value());
        assertEquals(
                0,
                registry.get("hearsay.gossipsub.dropped")
                        .tag("reason", "bad_signature")
                        .functionCounter()
                        .count());
        assertEquals(
                DropReason.values().length,
                registry.get("hearsay.gossipsub.dropped").meters().size());
    }
}
