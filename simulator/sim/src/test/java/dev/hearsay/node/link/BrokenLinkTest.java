package dev.hearsay.node.link;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Condition;
import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.message.MemberUnreachableException;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Latency;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.LinkAccess;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** n0 and n1 cannot reach each other, but both reach the others. */
class BrokenLinkTest implements OneSeed {
    private static final RequestType<String, String> READ = RequestType.of("read", Codec.TEXT, Codec.TEXT);

    private SimulatedClusters pool;

    private void start(int members, long seed) {
        pool = SimulatedClusters.of(members).seed(seed).together().start().run(ofSeconds(5));
    }

    @ParameterizedTest
    @ValueSource(strings = {"both directions", "one direction", "all but one member", "TCP transport"})
    void everyCapabilityWorksAndBothEndsNameEachOther(String cut) {
        pool = SimulatedClusters.of(5).seed(seed()).together().start();
        if (cut.equals("TCP transport")) {
            pool.simulation().tcp().enable(true);
        }
        List<Entities<String>> lots = new ArrayList<>();
        for (Cluster each : pool.clusters()) {
            lots.add(each.entities("lot", key -> key)
                    .onRequest(READ, (lot, request) -> lot)
                    .build());
        }
        List<String> news = new ArrayList<>();
        pool.cluster(1).topic("news", Codec.TEXT).subscribe(message -> news.add(message.payload()));
        var network = pool.run(ofSeconds(10)).simulation();
        var _ = switch (cut) {
            case "one direction" -> network.cut(network.nodes(0, 1), network.nodes(1, 2));
            case "all but one member" -> network.partition(network.nodes(0, 1), network.nodes(1, 4));
            default -> network.partition(network.nodes(0, 1), network.nodes(1, 2));
        };
        pool.run(ofSeconds(15));

        List<CompletableFuture<?>> calls = new ArrayList<>();
        for (int i = 0; i < 20; i++, pool.run(ofSeconds(1))) {
            Cluster caller = pool.cluster(0);
            calls.add(echo(0, 1, 1));
            calls.add(lots.get(0).request("key" + i, READ, ""));
            calls.add(caller.topic("news", Codec.TEXT).publish("" + i));
            calls.add(caller.leases().tryClaim("job" + i).thenApply(Optional::orElseThrow));
        }
        calls.forEach(call -> pool.await(call, ofSeconds(1)));
        assertEquals(IntStream.range(0, 20).mapToObj(String::valueOf).toList(), news);
        assertTrue(condition(0).orElseThrow().contains("'n1' only through"));
        assertTrue(condition(1).orElseThrow().contains("'n0' only through"));
        assertEquals(Optional.empty(), condition(4));
    }

    @Test
    void busyMemberThatHasAcceptedTheDialGetsNoTunnels() {
        start(5, seed());
        pool.pause(1);
        CompletableFuture<?> call = echo(0, 1, 1);

        pool.run(ofMillis(2500)).resume(1);

        pool.await(call, ofSeconds(1));
        assertEquals(1, figure(0, "links_opened"));
    }

    @Seeded(3)
    void busyLinkReturnsToTheDirectPathWithoutLossOrReordering(long seed) {
        relayedLink(3, seed);
        underTraffic(() -> pool.heal().run(ofSeconds(5)));
        assertEquals(Optional.empty(), condition(0).or(() -> condition(1)));
        long relayed = figure(2, "link_bytes_relayed");
        pool.await(echo(0, 1, 100_000), ofSeconds(1));
        assertEquals(relayed, figure(2, "link_bytes_relayed"));
    }

    @Seeded(3)
    void busyLinkMovesToAnotherRelayWhenItsRelayStops(long seed) {
        int relay = relayedLink(4, seed);
        underTraffic(() -> pool.await(pool.terminate(relay), ofSeconds(30)));
        assertTrue(condition(0).orElseThrow().contains("through 'n" + (5 - relay) + "'"));
    }

    @Test
    void overloadedMemberAsksFewRelaysAtATimeAndFindsOneForEachMember() {
        start(30, seed());
        IntStream.range(1, 7).forEach(member -> pool.cutLink(0, member));
        pool.network(Network.lan().withLatency(Latency.uniform(ofMillis(20), ofMillis(30))));
        for (int second = 0; second < 15; second++) {
            pool.after(ofSeconds(second), () -> pool.pause(0));
            pool.after(ofSeconds(second).plusMillis(300), () -> pool.resume(0));
        }
        pool.run(ofMillis(400));
        long before = figure(0, "links_opened");
        var type = RequestType.ECHO.withTimeout(ofSeconds(12));
        var calls = IntStream.range(1, 7)
                .mapToObj(member -> pool.cluster(0).request(pool.name(member), type, new byte[1]))
                .toList();
        pool.run(ofMillis(1500));
        assertTrue(figure(0, "links_opened") - before <= 6 + 3, figure(0, "links_opened") - before + " links");
        calls.forEach(call -> pool.await(call, ofSeconds(10)));
    }

    @Test
    void soleRelayStopsAllTheSame() {
        relayedLink(3, seed());
        pool.await(pool.cluster(2).leave(), ofSeconds(5));
    }

    @Test
    void crashBehindTheRelayFailsOpenCallsAtOnce() {
        relayedLink(3, seed());
        CompletableFuture<?> open = unansweredCall();
        pool.crash(1);
        assertTrue(failure(open, ofMillis(50)).sent());
    }

    @Test
    void crashOfTheRelayFailsOpenCallsAndTheNextOnesTakeAnother() {
        int relay = relayedLink(4, seed());
        CompletableFuture<?> open = unansweredCall();
        pool.crash(relay);
        assertTrue(failure(open, ofMillis(50)).sent());
        pool.await(echo(0, 1, 1), ofMillis(1500));
    }

    @ParameterizedTest
    @ValueSource(strings = {"no route", "rejected", "rejected with the TCP transport"})
    void firstCallTakesARelayIfItsDialFailsOutright(String cut) {
        start(3, seed());
        var network = pool.simulation();
        if (cut.contains("TCP")) {
            network.tcp().enable(true);
        }
        pool.run(ofMinutes(10));
        var _ = cut.equals("no route")
                ? network.cuts().routes(network.nodes(0, 1), network.nodes(1, 2))
                : network.cuts().rejecting(network.nodes(0, 1), network.nodes(1, 2));
        pool.await(echo(0, 1, 1), ofMillis(50));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void firstCallToACrashedMemberWaitsOnlyBrieflyForTheRelays(boolean relayHangs) {
        start(3, seed());
        pool.run(ofMinutes(10)).crash(1);
        if (relayHangs) {
            pool.pause(2);
        }
        assertFalse(failure(echo(0, 1, 1), ofMillis(relayHangs ? 1100 : 50)).sent());
    }

    @Test
    void relayHoldsOneWindowOfALargeTransfer() {
        relayedLink(3, seed());
        pool.await(echo(0, 1, 8 << 20), ofSeconds(5));
        // The window has grown, and the receiver stops reading.
        CompletableFuture<?> transfer = pool.pause(1).cluster(0).request("n1", RequestType.ECHO, new byte[8 << 20]);
        long before = figure(2, "link_bytes_relayed");
        pool.run(ofSeconds(1));
        long held = figure(2, "link_bytes_relayed") - before;
        assertTrue(held <= Tunnel.WINDOW_BYTES + 2 * Frame.PIECE_BYTES, held + " bytes");
        pool.resume(1).await(transfer, ofSeconds(5));
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash", "pause", "power loss"})
    void failedMemberThatAllCallCausesFewLinks(String fault) {
        int members = 40;
        start(members, seed());
        long before = linksOpened(members);
        var _ = fault.equals("crash") ? pool.crash(0) : fault.equals("pause") ? pool.pause(0) : pool.powerOff(0);
        for (int second = 0; second < 20; second++, pool.run(ofSeconds(1))) {
            IntStream.range(1, members).forEach(member -> echo(member, 0, 1).isDone());
        }
        long links = (linksOpened(members) - before) / (members - 1);
        assertTrue(links <= 30, links + " links for each member, counted at both ends");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void memberThatAnnouncesNoTunnelsIsNeitherAnEndNorARelay(int member) {
        pool = LinkAccess.withoutTunnels(SimulatedClusters.of(3).seed(seed()), node -> node == member)
                .together()
                .start()
                .cutLink(0, 1);
        assertThrows(CompletionException.class, () -> pool.await(echo(0, 1, 1), ofSeconds(11)));
        assertEquals(0, figure(2, "link_bytes_relayed"));
    }

    @ParameterizedTest
    @CsvSource({
        "012, silent",
        "012, refused",
        "012, open link",
        "0, silent",
        "0, refused",
        "1, silent",
        "1, refused",
        "1, open link"
    })
    void endsWithBoundNamesReportTheCutUntilItHealsAndSendNothingThroughTheRelay(String bound, String cut) {
        startWithBoundNames(bound);
        var network = pool.simulation();
        if (cut.equals("open link")) {
            pool.await(echo(0, 1, 1), ofSeconds(1));
        }
        var _ = cut.equals("refused")
                ? network.cuts().routes(network.nodes(0, 1), network.nodes(1, 2))
                : pool.cutLink(0, 1);
        failure(echo(0, 1, 1), ofSeconds(11));
        pool.run(ofSeconds(6));
        assertTrue(condition(0).orElseThrow().matches(".*'n1' only through 'n2'.*bind names"));
        assertTrue(condition(1).orElseThrow().contains("'n0' only through 'n2'"));
        assertEquals(Optional.empty(), condition(2));
        failure(echo(0, 1, 1), ofSeconds(11));
        assertEquals(0, figure(2, "link_bytes_relayed"));

        pool.heal().run(ofSeconds(5));
        assertEquals(Optional.empty(), condition(0).or(() -> condition(1)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash", "pause", "short cut", "unused cut"})
    void boundNamesLeaveNoReportOfAnotherFault(String fault) {
        startWithBoundNames("012");
        var _ = fault.equals("crash") ? pool.crash(1) : fault.equals("pause") ? pool.pause(1) : pool.cutLink(0, 1);
        echo(0, 1, 1).isDone();
        pool.run(ofSeconds(2));
        if (fault.equals("short cut")) {
            pool.heal();
        } else if (fault.equals("unused cut")) {
            pool.run(MessageConfig.DEFAULTS.idleTimeout().plusSeconds(15));
        }
        for (int second = 0; second < 20; second++, pool.run(ofSeconds(1))) {
            assertEquals(Optional.empty(), condition(0));
        }
    }

    @Test
    void memberWithBoundNamesClosesATunnelThatSendsData() {
        startWithBoundNames("1");
        // The relay conceals that the acceptor's certificates bind names.
        LinkAccess.tap(pool, (from, to, chunk) -> {
            int head = chunk.limit() - Long.BYTES - 1;
            if (chunk.get(0) == ChunkTypes.FIRST
                    && chunk.get(1) == Frame.Kind.TUNNEL.ordinal()
                    && chunk.get(head) == Tunnel.Signal.REACHED.ordinal()) {
                chunk.put(head, (byte) Tunnel.Signal.OPENED.ordinal());
            }
        });
        pool.cutLink(0, 1);
        failure(echo(0, 1, 1), ofSeconds(11));
        assertTrue(figure(2, "link_bytes_relayed") > 0);
    }

    @Test
    void relayWithBoundNamesServesOthers() {
        startWithBoundNames("2");
        pool.cutLink(0, 1).await(echo(0, 1, 1), ofSeconds(3));
    }

    @Test
    void membersWhoseTagsFillTheMetadataUseARelay() {
        start(3, seed());
        for (Cluster each : pool.clusters()) {
            pool.await(each.tag("k", "x".repeat(480)), ofSeconds(5));
        }
        pool.run(ofSeconds(5)).cutLink(0, 1).await(echo(0, 1, 1), ofSeconds(3));
    }

    private void startWithBoundNames(String members) {
        pool = LinkAccess.bindNames(SimulatedClusters.of(3).seed(seed()), node -> members.contains("" + node))
                .together()
                .start()
                .run(ofSeconds(5));
    }

    /** Cuts the link, opens it through a relay, and returns the relay. */
    private int relayedLink(int members, long seed) {
        start(members, seed);
        pool.network(Network.lan().withBandwidth(50_000_000)).cutLink(0, 1).run(ofSeconds(10));
        pool.await(echo(0, 1, 1), ofSeconds(3));
        String detail = pool.run(ofSeconds(6)).cluster(0).conditions().current().toString();
        assertTrue(detail.contains("link_broken"), detail);
        return detail.contains("through 'n2'") ? 2 : 3;
    }

    /** Keeps messages under way in both directions, and one call open, from before the action until after it. */
    private void underTraffic(Runnable action) {
        CompletableFuture<byte[]> reply = new CompletableFuture<>();
        pool.cluster(1).onRequestAsync(RequestType.of("slow"), request -> reply);
        var open = pool.cluster(0).request("n1", RequestType.of("slow").withTimeout(ofSeconds(60)), new byte[1]);
        List<Sender> senders = List.of(new Sender(0), new Sender(1));
        pool.run(ofMillis(100));
        action.run();
        pool.run(ofMillis(100));
        reply.complete(new byte[1]);
        pool.await(open, ofSeconds(1));
        senders.forEach(Sender::finish);
    }

    private final class Sender {
        private final int from;
        private final List<CompletableFuture<?>> sent = new ArrayList<>();
        private final List<Integer> received = new ArrayList<>();
        private boolean finished;

        Sender(int from) {
            this.from = from;
            pool.cluster(1 - from).onRequest("next", request -> {
                received.add(ByteBuffer.wrap(request.payload()).getInt());
                return null;
            });
            send();
        }

        private void send() {
            if (!finished) {
                byte[] message = ByteBuffer.allocate(4000).putInt(sent.size()).array();
                sent.add(pool.cluster(from).send(pool.name(1 - from), "next", message));
                pool.after(Duration.ofNanos(400_000), this::send);
            }
        }

        void finish() {
            finished = true;
            sent.forEach(message -> pool.await(message, ofSeconds(1)));
            assertEquals(IntStream.range(0, sent.size()).boxed().toList(), received);
        }
    }

    private CompletableFuture<?> unansweredCall() {
        pool.cluster(1).onRequestAsync(RequestType.of("never"), request -> new CompletableFuture<>());
        CompletableFuture<?> call = pool.cluster(0).request("n1", "never", new byte[1]);
        pool.run(ofMillis(100));
        return call;
    }

    private CompletableFuture<byte[]> echo(int from, int to, int bytes) {
        return pool.cluster(from).request(pool.name(to), RequestType.ECHO, new byte[bytes]);
    }

    private MemberUnreachableException failure(CompletableFuture<?> call, Duration within) {
        return assertInstanceOf(
                MemberUnreachableException.class,
                assertThrows(CompletionException.class, () -> pool.await(call, within))
                        .getCause());
    }

    private Optional<String> condition(int member) {
        return pool.cluster(member).conditions().current().stream()
                .filter(condition -> condition.name().equals("link_broken"))
                .map(Condition::detail)
                .findAny();
    }

    private long linksOpened(int members) {
        return IntStream.range(1, members)
                .mapToLong(member -> figure(member, "links_opened"))
                .sum();
    }

    private long figure(int member, String name) {
        return Long.parseLong(pool.cluster(member).stats().getOrDefault("hearsay." + name, "0"));
    }
}
