package dev.hearsay.node.link;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.message.MemberUnreachableException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.LinkAccess;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;

/** Calls from n0 to n1 on a link that has been quiet. The third member keeps a cut link from causing a verdict, but is no relay. */
class QuietLinksTest {
    private static final byte HELLO = 1;

    private final List<Integer> handled = new ArrayList<>();
    private SimulatedClusters pool;
    private int handshakes;

    private void start(SimulatedClustersBuilder builder) {
        pool = LinkAccess.withoutTunnels(builder, node -> node == 2).together().start();
        pool.cluster(1).onRequest("set", request -> {
            handled.add((int) request.payload()[0]);
            return null;
        });
        pool.await(echo((int) (pool.seed() % 2)), ofSeconds(1));
        pool.run(ofSeconds(20));
        LinkAccess.tap(pool, (from, to, chunk) -> handshakes += chunk.get(0) == HELLO ? 1 : 0);
    }

    @Seeded(4)
    void callsSucceedAfterTheOtherEndHasAbortedTheLinkInACut(long seed) {
        start(SimulatedClusters.of(3).seed(seed));
        pool.cutLink(0, 1);
        failure(echo(1), ofSeconds(9));
        pool.run(ofSeconds(5)).heal();
        assertMessagesArriveOnceAndInOrder();
    }

    @Seeded(4)
    void callsInBothDirectionsSucceedAfterAFirewallHasDroppedTheConnection(long seed) {
        start(SimulatedClusters.of(3).seed(seed));
        pool.dropConnections(1);
        CompletableFuture<byte[]> back = echo(1);
        assertMessagesArriveOnceAndInOrder();
        pool.await(back, Duration.ZERO);
    }

    /** The link proposes to close after two minutes, and waits 10 s for the answer. */
    @Seeded(12)
    void callsSucceedWhileADroppedConnectionIsClosing(long seed) {
        start(SimulatedClusters.of(3).seed(seed));
        pool.dropConnections(1).run(ofMillis(99_500).plusSeconds(seed % 12));
        assertMessagesArriveOnceAndInOrder();
    }

    /** The idle timers of both ends fire while the calls wait for their pings. */
    @Seeded(2)
    void callsJustBeforeTheIdleTimeoutKeepTheirLink(long seed) {
        start(SimulatedClusters.of(3).seed(seed).network(Network.fixed(ofMillis(50))));
        pool.run(ofMillis(99_820));
        pool.await(CompletableFuture.allOf(echo(0), echo(1)), ofSeconds(1));
        assertEquals(0, handshakes);
    }

    @Seeded(2)
    void workingConnectionCostsOneRoundTripAndNoHandshake(long seed) {
        start(SimulatedClusters.of(3).seed(seed).network(Network.fixed(ofMillis(50))));
        pool.await(echo(0), ofMillis(210));
        pool.await(echo(0), ofMillis(110));
        pool.run(Duration.ofMinutes(5));
        assertEquals(0, handshakes);
    }

    @Seeded(6)
    void callsSurviveAPauseOfTheirReceiver(long seed) {
        start(SimulatedClusters.of(3).seed(seed));
        pool.pause(1);
        CompletableFuture<?> first = send(0);
        pool.run(ofMillis(1500));
        CompletableFuture<?> second = send(1);
        pool.run(ofMillis(500).plusSeconds(seed % 6)).resume(1);
        pool.await(CompletableFuture.allOf(first, second, echo(1)), ofSeconds(1));
        assertEquals(List.of(0, 1), handled);
    }

    @Seeded(2)
    void callAcrossACutFailsUnsentWithinNineSeconds(long seed) {
        start(SimulatedClusters.of(3).seed(seed));
        pool.cutLink(0, 1);
        assertFalse(failure(send(0), ofSeconds(9)).sent());
        pool.heal().run(ofSeconds(30));
        assertEquals(List.of(), handled);
    }

    @Seeded(2)
    void onlyUnsentCallsMoveToTheNextLink(long seed) {
        start(SimulatedClusters.of(3).seed(seed).network(Network.fixed(ofMillis(50))));
        CompletableFuture<?> unanswered = send(0);
        pool.await(() -> !handled.isEmpty(), ofSeconds(1));
        pool.dropConnections(1).run(ofMillis(6500));
        send(1).cancel(false);
        pool.await(send(2), ofSeconds(3));
        assertTrue(failure(unanswered, Duration.ZERO).sent());
        assertEquals(List.of(0, 2), handled);
    }

    /** The link begins to count as quiet while the first calls are in flight. */
    @Seeded(8)
    void callsInFlightSurviveAShortCut(long seed) {
        start(SimulatedClusters.of(3).seed(seed));
        pool.await(echo(0), ofSeconds(1));
        pool.run(ofMillis(6000 + seed % 8 * 200)).cutLink(0, 1).after(ofMillis(1700), pool::heal);

        List<CompletableFuture<?>> calls = new ArrayList<>();
        for (int number = 0; number < 20; number++) {
            calls.add(send(number));
            pool.run(ofMillis(100));
        }

        calls.forEach(call -> pool.await(call, ofSeconds(10)));
        assertEquals(IntStream.range(0, 20).boxed().toList(), handled);
    }

    /** Sends for 2 s: before, while and after the link is replaced. */
    private void assertMessagesArriveOnceAndInOrder() {
        List<Integer> numbers = IntStream.range(0, 40).boxed().toList();
        List<CompletableFuture<?>> calls = new ArrayList<>();
        for (int number : numbers) {
            calls.add(send(number));
            pool.run(ofMillis(50));
        }
        calls.forEach(call -> pool.await(call, Duration.ZERO));
        assertEquals(numbers, handled);
    }

    private CompletableFuture<?> send(int number) {
        return pool.cluster(0).send("n1", "set", new byte[] {(byte) number});
    }

    private CompletableFuture<byte[]> echo(int from) {
        return pool.cluster(from).request(pool.name(1 - from), RequestType.ECHO, new byte[1]);
    }

    private MemberUnreachableException failure(CompletableFuture<?> call, Duration within) {
        return assertInstanceOf(
                MemberUnreachableException.class,
                assertThrows(CompletionException.class, () -> pool.await(call, within))
                        .getCause());
    }
}
