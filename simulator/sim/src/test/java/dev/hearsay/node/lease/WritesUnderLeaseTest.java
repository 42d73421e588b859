package dev.hearsay.node.lease;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.UnconfirmedWriteException;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.api.lease.LeaseException;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** If a lease's {@code close()} returns, every later holder reads the writes that completed under it. The even machines vote. */
@Tag("slow")
class WritesUnderLeaseTest implements OneSeed {
    /** Gossip would hide a write that has not reached the voters. */
    private static final StateConfig NO_GOSSIP = StateConfig.DEFAULTS.with(config -> {
        config.mode = StateConfig.Mode.PULL;
        config.exchangeNanos = ofMinutes(60).toNanos();
    });

    private SimulatedClusters pool;

    private void start(SimulatedClustersBuilder builder) {
        pool = builder.seed(seed()).state(NO_GOSSIP).together().start().run(ofSeconds(6));
    }

    private void start() {
        start(SimulatedClusters.of(6).voters(0, 2, 4));
    }

    private Lease hold(int node) {
        return pool.await(pool.cluster(node).leases().hold("tea"), ofSeconds(30));
    }

    private State at(int node) {
        return pool.cluster(node).state();
    }

    private static State.SharedMap<String> map(State state) {
        return state.map("stock", Codec.TEXT);
    }

    /** Of the holder and its neighbor, one votes or none does. */
    @ParameterizedTest
    @CsvSource({"4, 5, false", "3, 4, false", "3, 5, false", "4, 5, true"})
    void writeOfAHolderThatIsCutOffWithANeighborCompletesOnlyAfterTheLoss(int holder, int neighbor, boolean asks) {
        start();
        Lease lease = hold(holder);
        pool.isolate(holder, neighbor);

        pool.await(map(asks ? at(holder).confirmedBy(1) : at(holder)).put("tea", "1"), ofSeconds(5));

        assertThrows(LeaseException.class, lease::close);
    }

    /** The release never arrives, so no voter fetches anything. */
    @ParameterizedTest
    @CsvSource({"4, 5, 1", "3, 4, 1", "3, 5, 1", "4, 5, 20000", "3, 4, 20000"})
    void nextHolderReadsAllTypesAfterACutJustBeforeTheRelease(int holder, int neighbor, int bytes) {
        start();
        Lease lease = hold(holder);
        String value = "x".repeat(bytes);
        map(at(holder)).put("tea", value).join();
        at(holder).set("sorts", Codec.TEXT).add("green").join();
        at(holder).counter("sold").add(2).join();
        at(holder).register("owner", Codec.TEXT).set("ann").join();
        pool.isolate(holder, neighbor);
        lease.close();

        hold(1);

        assertEquals(value, map(at(1)).get("tea"));
        assertTrue(at(1).set("sorts", Codec.TEXT).contains("green"));
        assertEquals(2, at(1).counter("sold").value());
        assertEquals(List.of("ann"), at(1).register("owner", Codec.TEXT).values());
    }

    @Test
    void writesAskNoVoterAfterTheReleaseOrUnderAClaim() {
        start();
        hold(4).close();
        pool.cluster(4).leases().claim("coffee").join();
        pool.isolate(4, 5).await(map(at(4)).put("tea", "1"), ofMillis(5));
    }

    @Test
    void writeFailsAtItsTimeoutIfALongLeaseOutlastsTheCut() {
        start(SimulatedClusters.of(6).voters(0, 2, 4).maxLeaseTerm(ofMinutes(1)));
        pool.await(pool.cluster(4).leases().withTerm(ofMinutes(1)).hold("tea"), ofMinutes(2));
        pool.isolate(4, 5);

        Throwable failure = assertThrows(CompletionException.class, map(at(4)).put("tea", "1")::join)
                .getCause();

        assertInstanceOf(UnconfirmedWriteException.class, failure);
        assertTrue(failure.getMessage().contains("needs a copy at 2 of the voters [n0, n2, n4]"), failure::getMessage);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void oneDeadVoterDelaysOneWrite(int holder) {
        start();
        Lease lease = hold(holder);
        pool.powerOff(4).await(map(at(holder)).put("tea", "1"), ofMillis(350));
        pool.await(map(at(holder)).put("tea", "2"), ofMillis(5));
        lease.close();
    }

    /** Every majority of two voters includes the holder. */
    @Test
    void leaderOfAPairWritesOnBesideAHungDisk() {
        start(SimulatedClusters.of(2).voters(0, 1).durable());
        Lease lease = hold(0);
        pool.delaySaves(1, ofMinutes(5)).await(map(at(0)).put("tea", "1"), ofSeconds(9));
        lease.close();
    }
}
