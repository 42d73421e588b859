package dev.hearsay.node.state;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.LinkAccess;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import dev.hearsay.wire.WireConfig;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Transfers of shared state use links, with their pace and their relays. */
@SuppressWarnings("FutureReturnValueIgnored") // The tests wait for the effects.
class StateOnLinksTest implements OneSeed {
    private static final int VALUE_BYTES = 16_000;
    private static final byte HELLO = 1;

    private SimulatedClusters pool;

    @ParameterizedTest
    @CsvSource({"1, 2", "1, 12", "5, 6"})
    void holderKeepsItsLeaseWhileNewcomersFillItsUplink(int megabits, int newcomers) {
        pool = SimulatedClusters.of(3 + newcomers).seed(seed()).voters(0, 1, 2).start();
        IntStream.of(1, 2).forEach(i -> pool.await(pool.cluster(i).join("n0"), ofSeconds(10)));
        fill(50);
        Lease lease = pool.await(pool.cluster(0).leases().hold("job"), ofMinutes(1));
        pool.network(Network.lan().withBandwidth(megabits * 125_000L)).run(ofSeconds(3));

        join(3);
        long linkMillis = 50L * VALUE_BYTES * newcomers / (megabits * 125L);
        pool.await(() -> allHave(50), ofMillis(linkMillis * 12 / 10 + 1_000));

        assertTrue(lease.isHeld());
    }

    /** The first value waits for as long as a link dials before it takes a relay. */
    @ParameterizedTest
    @CsvSource({
        "3, no link", "3, quiet link", "3, busy link", "3, bound names",
        "5, no link", "5, quiet link", "5, busy link", "5, bound names"
    })
    void largeValueCrossesAOneWayCutInAboutASecond(int members, String before) {
        SimulatedClustersBuilder builder =
                SimulatedClusters.of(members).seed(seed()).together();
        pool = LinkAccess.bindNames(builder, i -> before.equals("bound names")).start();
        if (before.equals("quiet link") || before.equals("busy link")) {
            pool.await(pool.cluster(1).request("n0", RequestType.ECHO, new byte[1]), ofSeconds(1));
        }
        var network = pool.run(ofSeconds(before.equals("busy link") ? 1 : 10)).simulation();
        network.cut(network.nodes(1, 2), network.nodes(0, 1));

        for (int i = 1; i <= 5; i++, pool.run(ofSeconds(4))) {
            int keys = i;
            map(0).put("k" + i, new byte[20_000]);
            pool.await(() -> map(1).size() == keys, ofMillis(1_100));
        }
    }

    @Test
    void linksThatOnlyStateHasUsedCloseSoonAndNoneOpensAtRest() {
        pool = SimulatedClusters.of(20).seed(seed()).together().start().run(ofSeconds(5));
        for (int i = 0; i < 10; i++, pool.run(ofMillis(500))) {
            map(i).put("k" + i, new byte[1_500]);
        }
        assertTrue(allHave(10));
        assertTrue(sum("links") > 0);

        pool.run(ofSeconds(5));
        long opened = sum("links_opened");
        assertEquals(0, sum("links"));
        pool.run(ofMinutes(2));
        assertEquals(opened, sum("links_opened"));
        assertEquals(0, sum("links_failed"));
    }

    @Test
    void clusterAtRestSendsNoMoreThanWithStreams() {
        long withStreams =
                bytesAtRest(LinkAccess.withoutLinks(SimulatedClusters.of(30).seed(seed())));
        long withLinks = bytesAtRest(SimulatedClusters.of(30).seed(seed()));

        // The two runs draw other partners.
        assertTrue(withLinks <= withStreams + withStreams / 100, withLinks + " bytes, against " + withStreams);
    }

    private long bytesAtRest(SimulatedClustersBuilder builder) {
        pool = builder.together().countStreams().start();
        fill(5);
        long before = bytesSent();
        pool.run(ofMinutes(2));
        assertEquals(0, sum("links"));
        return bytesSent() - before;
    }

    private long bytesSent() {
        return IntStream.range(0, pool.size())
                .mapToObj(pool.simulation()::node)
                .mapToLong(machine -> machine.bytesSent() + machine.streamBytesSent())
                .sum();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void linkLastsOnceARequestHasUsedIt(int caller) {
        pool = SimulatedClusters.of(2).seed(seed()).together().start().run(ofSeconds(5));
        map(0).put("k", new byte[VALUE_BYTES]);
        pool.await(() -> allHave(1), ofSeconds(1));
        pool.await(pool.cluster(caller).request(pool.name(1 - caller), RequestType.ECHO, new byte[1]), ofSeconds(1));

        pool.run(ofSeconds(50));

        assertEquals(2, sum("links_opened"));
        assertEquals(2, sum("links"));
    }

    @ParameterizedTest
    @CsvSource({"refused, false", "small buffers, true"})
    void newcomerFetchesAndHandsOff(String obstacle, boolean fetchesOnLink) {
        SimulatedClustersBuilder builder = SimulatedClusters.of(2).seed(seed());
        if (obstacle.equals("small buffers")) {
            builder.messages(MessageConfig.DEFAULTS.withMaxBytesInFlight(1_000).withMaxBufferedBytes(1_000));
        }
        pool = builder.start();
        if (obstacle.equals("refused")) {
            // The hello then asks for another member.
            LinkAccess.tap(pool, (from, to, chunk) -> {
                if (chunk.get(0) == HELLO) {
                    chunk.put(chunk.limit() - 1, (byte) 'x');
                }
            });
        }
        fill(100);

        join(1);
        pool.await(() -> allHave(100), ofSeconds(1));
        assertEquals(fetchesOnLink, figure(1, "link_bytes_in") > 100 * VALUE_BYTES);

        IntStream.range(100, 200).forEach(i -> map(1).put("k" + i, new byte[VALUE_BYTES]));
        assertTrue(pool.await(pool.terminate(1), ofSeconds(5)));
        assertEquals(200, map(0).size());
    }

    @Test
    void silentNewcomerDoesNotHoldUpTheOthers() {
        pool = SimulatedClusters.of(3).seed(seed()).start();
        fill(100);
        pool.network(Network.lan().withBandwidth(1_250_000));
        join(1);
        pool.run(ofMillis(200)).powerOff(2);

        // One copy takes 1.3 s.
        pool.await(() -> map(1).size() == 100, ofMillis(1_700));
    }

    @Test
    void repliesToManyNewcomersWaitForTheirTurn() {
        pool = SimulatedClusters.of(41).seed(seed()).start();
        fill(40);
        pool.network(Network.lan().withBandwidth(12_500_000));
        join(1);
        long most = 0;
        for (int i = 0; i < 30; i++) {
            pool.run(ofMillis(100));
            most = Math.max(most, figure(0, "link_bytes_queued"));
        }

        assertTrue(allHave(40));
        assertTrue(most > 7 << 20 && most < 9 << 20, most + " bytes");
    }

    @Test
    void distantNewcomerIsNotHeldToTheFirstWindow() {
        pool = SimulatedClusters.of(2).seed(seed()).start();
        fill(200);
        pool.network(Network.fixed(ofMillis(300)));
        join(1);

        // The first window would need 43 round trips, or 26 s.
        pool.await(() -> allHave(200), ofSeconds(18));
    }

    @Test
    void transfersAreCompressedIfThatIsConfigured() {
        pool = SimulatedClusters.of(2)
                .seed(seed())
                .wire(WireConfig.PLAIN.toBuilder().compress(true).build())
                .start();
        pool.await(map(0).put("k", new byte[60_000]), ofSeconds(1));
        join(1);
        pool.await(() -> allHave(1), ofSeconds(5));

        long bytes = figure(1, "link_bytes_in");
        assertTrue(bytes > 0 && bytes < 6_000, bytes + " bytes");
    }

    private void fill(int keys) {
        Random random = new Random(seed());
        for (int i = 0; i < keys; i++) {
            byte[] value = new byte[VALUE_BYTES];
            random.nextBytes(value);
            pool.await(map(0).put("k" + i, value), ofSeconds(10));
        }
        pool.run(ofSeconds(10));
    }

    private void join(int first) {
        IntStream.range(first, pool.size()).forEach(i -> pool.cluster(i).join("n0"));
    }

    private boolean allHave(int keys) {
        return IntStream.range(0, pool.size()).allMatch(i -> map(i).size() == keys);
    }

    private long sum(String name) {
        return IntStream.range(0, pool.size()).mapToLong(i -> figure(i, name)).sum();
    }

    private long figure(int member, String name) {
        return Long.parseLong(pool.cluster(member).stats().getOrDefault("hearsay." + name, "0"));
    }

    private State.SharedMap<byte[]> map(int member) {
        return pool.cluster(member).state().confirmedBy(0).map("m", Codec.BYTES);
    }
}
