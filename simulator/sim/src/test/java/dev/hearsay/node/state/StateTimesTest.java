package dev.hearsay.node.state;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.core.Config;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The times that the manual promises for shared state. Each counts from the call of {@code join}. */
@SuppressWarnings("FutureReturnValueIgnored") // What the other member reads is the result.
class StateTimesTest implements OneSeed {
    private static final Duration MINUTE = ofMinutes(1);

    private SimulatedClusters pool;

    /** Gossip and comparisons are so rare that only the join can spread a write in time. */
    private void startWithRareGossip(long seed) {
        pool = SimulatedClusters.of(3)
                .seed(seed)
                .config(Config.lan().toBuilder()
                        .protocolPeriod(MINUTE)
                        .gossipInterval(ofSeconds(30))
                        .build())
                .state(StateConfig.DEFAULTS.with(config -> config.exchangeNanos = MINUTE.toNanos()))
                .network(Network.fixed(ofMillis(15)))
                .start();
        pool.await(pool.cluster(1).join("n0"), MINUTE).orThrow();
        fill(0, 200, 5000);
        pool.run(ofMinutes(3));
    }

    @Seeded(2)
    void loneWriteSpreadsWithin400MillisecondsOfTheJoin(long seed) {
        startWithRareGossip(seed);
        assertLoneWriteReachesN0();
    }

    @Seeded(2)
    void loneWriteGoesAheadOfOlderOnesThatFillAnOffer(long seed) {
        startWithRareGossip(seed);
        fill(2, 400, 5000);
        assertLoneWriteReachesN0();
    }

    @Seeded(2)
    void newcomerGetsTheStateWithinTwiceTheTimeOfASlowLink(long seed) {
        pool = SimulatedClusters.of(2).seed(seed).start();
        fill(0, 3000, 1000);
        // The link needs a minute.
        pool.run(MINUTE).network(Network.lan().withBandwidth(50_000)).cluster(1).join("n0");
        pool.run(ofMinutes(2));
        assertEquals(3000, map(1).size(), "the state has not arrived");
    }

    /** The leaving seed lists n0 at its former address. The second join comes before or after the offer to that address. */
    @ParameterizedTest
    @ValueSource(longs = {0, 20, 50, 100, 200})
    void loneWriteGetsPastALeavingSeedToOneThatHasMoved(long millisBetweenJoins) {
        startWithRareGossip(seed());
        pool.powerOff(0).restartElsewhere(0);
        pool.cluster(1).leave();
        pool.await(map(2).put("written alone", new byte[1]), MINUTE);
        pool.run(ofMillis(100)).cluster(2).join("n1");
        pool.run(ofMillis(millisBetweenJoins)).cluster(2).join(pool.address(0));
        awaitLoneWrite();
    }

    private void assertLoneWriteReachesN0() {
        pool.await(map(2).put("written alone", new byte[1]), MINUTE);
        pool.run(ofMillis(100)).cluster(2).join("n0");
        awaitLoneWrite();
    }

    private void awaitLoneWrite() {
        pool.await("what it wrote alone has not spread", () -> map(0).get("written alone") != null, ofMillis(400));
    }

    private void fill(int node, int keys, int valueBytes) {
        Random random = new Random(pool.seed());
        for (int key = 0; key < keys; key++) {
            byte[] value = new byte[valueBytes];
            random.nextBytes(value);
            pool.await(map(node).put(node + "/" + key, value), MINUTE);
        }
    }

    private State.SharedMap<byte[]> map(int node) {
        return pool.cluster(node).state().map("m", Codec.BYTES);
    }
}
