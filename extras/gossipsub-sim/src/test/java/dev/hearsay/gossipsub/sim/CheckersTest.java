package dev.hearsay.gossipsub.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.gossipsub.router.RouterConfig;
import dev.hearsay.gossipsub.router.Rpc;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The checkers object when they are told of something that a correct router never does. */
class CheckersTest {
    private final PeerNetwork network = new PeerNetwork(7);
    private final Checkers checkers = network.observe(new Checkers(network));
    private final List<SimPeer> peers = network.add(2, RouterConfig.builder().build());
    private final SimPeer a = peers.get(0);
    private final SimPeer b = peers.get(1);

    private static void assertObjects(String complaint, Executable deed) {
        assertEquals(
                complaint + " (at 0 ms, seed 7)",
                assertThrows(AssertionError.class, deed).getMessage());
    }

    private static Rpc frame(List<Rpc.IHave> ihave, List<String> graft, List<Rpc.Prune> prune) {
        return new Rpc(List.of(), List.of(), ihave, List.of(), graft, prune, List.of());
    }

    @Test
    void aMessageIsPassedOnOnlyAfterItsVerdictAndDeliveredOnce() {
        Publication message = a.publish(10);
        Rpc ihave = frame(List.of(new Rpc.IHave(PeerNetwork.TOPIC, List.of(message.id()))), List.of(), List.of());
        String early = " message 0, which its validator had not accepted";
        assertObjects("p1 delivered" + early, () -> checkers.delivered(b, a, message));
        assertObjects("p1 forwarded" + early, () -> checkers.queued(b, a, Rpc.of(message.message())));
        assertObjects("p1 announced" + early, () -> checkers.queued(b, a, ihave));
        checkers.validated(b, message);
        checkers.delivered(b, a, message);
        assertObjects("p1 delivered message 0 twice", () -> checkers.delivered(b, a, message));
    }

    @Test
    void aBackoffBindsBothSides() {
        Rpc prune = frame(List.of(), List.of(), List.of(new Rpc.Prune(PeerNetwork.TOPIC, List.of(), 60)));
        Rpc graft = frame(List.of(), List.of(PeerNetwork.TOPIC), List.of());
        checkers.queued(a, b, prune);
        checkers.arrived(a, b, prune);
        assertObjects("p0 grafted p1 during a backoff", () -> checkers.queued(a, b, graft));
        assertObjects("p1 grafted p0 during a backoff", () -> checkers.queued(b, a, graft));
    }
}
