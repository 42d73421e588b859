package dev.hearsay.node.lease;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.State;
import dev.hearsay.api.lease.Grant;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The holder of a lock reads what earlier holders wrote. Machines 0 to 2 vote. */
@Tag("slow")
@SuppressWarnings("FutureReturnValueIgnored") // What the next holder reads is the result.
class LockedUpdatesTest implements OneSeed {
    private static final Duration LIMIT = ofMinutes(2);
    private static final Duration AFTER_RELEASE = ofMillis(100);
    private static final Duration AFTER_CRASH = ofMillis(5500);

    /** Gossip would hide a write that a lock has failed to carry. */
    private static final StateConfig NO_GOSSIP = StateConfig.DEFAULTS.with(config -> {
        config.mode = StateConfig.Mode.PULL;
        config.exchangeNanos = ofMinutes(10).toNanos();
    });

    enum Lock {
        LEASE,
        CLAIM
    }

    private SimulatedClusters pool;
    private Lock lock = Lock.LEASE;

    private void start(Lock kind, StateConfig state) {
        lock = kind;
        start(SimulatedClusters.of(5).state(state));
    }

    private void start(SimulatedClustersBuilder builder) {
        pool = builder.voters(0, 1, 2).together().start().run(ofSeconds(6));
    }

    private CompletableFuture<? extends Grant> take(int node) {
        Leases leases = pool.cluster(node).leases();
        return lock == Lock.LEASE ? leases.hold("tea") : leases.claim(List.of("tea"));
    }

    private State.SharedMap<String> map(int node) {
        return pool.cluster(node).state().confirmedBy(0).map("stock", Codec.TEXT);
    }

    /** Returns the number that it has written. */
    private CompletableFuture<Integer> increment(int node) {
        return take(node).thenCompose(grant -> {
            String last = map(node).get("tea");
            int next = last == null ? 1 : Integer.parseInt(last) + 1;
            return map(node)
                    .put("tea", String.valueOf(next))
                    .thenRun(grant::close)
                    .thenApply(done -> next);
        });
    }

    private void assertDraws(int number, int node, Duration within) {
        assertEquals(number, pool.await(increment(node), within));
    }

    @ParameterizedTest
    @EnumSource
    void incrementsInTurnAreAllKept(Lock kind) {
        start(kind, StateConfig.DEFAULTS);
        SplittableRandom random = new SplittableRandom(seed());
        for (int number = 1; number <= 100; number++) {
            assertDraws(number, random.nextInt(pool.size()), AFTER_RELEASE);
        }
    }

    @ParameterizedTest
    @EnumSource
    void contendersDrawDistinctNumbersBesideOtherWritesAndLoss(Lock kind) {
        start(kind, StateConfig.DEFAULTS);
        pool.loss(0.02)
                .scheduler(1)
                .scheduleAtFixedRate(
                        () -> map(1).put("other" + pool.now().toMillis() % 100, "x"), 0, 3, TimeUnit.MILLISECONDS);
        var draws =
                IntStream.range(0, 20).mapToObj(i -> increment(i % pool.size())).toList();
        assertEquals(
                20,
                draws.stream().map(draw -> pool.await(draw, LIMIT)).distinct().count());
    }

    @Test
    void holderThatWasCutOffReadsTheWritesOfHoldersThatAreGone() {
        start(Lock.LEASE, NO_GOSSIP);
        pool.isolate(2).run(ofSeconds(10));
        assertDraws(1, 3, LIMIT);
        assertDraws(2, 4, LIMIT);
        pool.run(AFTER_RELEASE).powerOff(3).powerOff(4).powerOff(0).heal();
        assertDraws(3, 2, ofSeconds(10));
    }

    @ParameterizedTest
    @EnumSource
    void releaseCarriesEarlierWritesAndDeletionsPastAHolderThatCrashes(Lock kind) {
        start(kind, NO_GOSSIP);
        assertDraws(1, 4, LIMIT);
        pool.await(pool.cluster(3).state().counter("sold").add(7), LIMIT);
        pool.await(take(3).thenCompose(grant -> map(3).remove("tea").thenRun(grant::close)), LIMIT);
        pool.await(take(0), LIMIT);
        pool.run(AFTER_RELEASE).crash(3).crash(0).await(take(4), AFTER_CRASH);
        assertNull(map(4).get("tea"));
        assertEquals(7, pool.cluster(4).state().counter("sold").value());
    }

    @ParameterizedTest
    @EnumSource
    void holderMayShutDownRightAfterItsRelease(Lock kind) {
        start(kind, StateConfig.DEFAULTS);
        assertDraws(1, 3, LIMIT);
        pool.terminate(3);
        assertDraws(2, 4, AFTER_RELEASE);
    }

    @Test
    void confirmedWriteOfACrashedHolderReachesAMemberThatWasCutOff() {
        start(Lock.LEASE, NO_GOSSIP);
        pool.isolate(4).run(ofSeconds(20)).await(take(3), LIMIT);
        pool.await(
                pool.cluster(3)
                        .state()
                        .confirmedByAll()
                        .map("stock", Codec.TEXT)
                        .put("tea", "1"),
                LIMIT);
        pool.powerOff(3).run(Leases.TERM).heal();
        assertDraws(2, 4, ofSeconds(10));
    }

    @Test
    void voterThatRestartsFromAStaleSeedFetchesFromTheOtherVoters() {
        start(Lock.LEASE, NO_GOSSIP);
        pool.cutLink(3, 2);
        assertDraws(1, 3, LIMIT);
        pool.run(AFTER_RELEASE).powerOff(3).crash(1).restart(1).seeds(Seeds.of("n2"));
        pool.await(pool.cluster(1).leases().ready(), LIMIT);
        pool.powerOff(0);
        assertDraws(2, 4, LIMIT);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void hangingVoterDelaysNoUpdate(int voter) {
        start(Lock.LEASE, NO_GOSSIP);
        assertDraws(1, voter, LIMIT);
        pool.run(AFTER_RELEASE).pause(voter);
        for (int number = 2; number < 20; number++) {
            assertDraws(number, 3 + number % 2, AFTER_RELEASE);
        }
    }

    @Test
    void holderThatHangsAfterItsReleaseDelaysOnlyThatLeaseAndNoLongerThanACrash() {
        start(Lock.LEASE, NO_GOSSIP);
        assertDraws(1, 3, LIMIT);
        var next = pool.run(Duration.ofNanos(100_000))
                .pause(3)
                .run(ofMillis(10))
                .cluster(4)
                .leases()
                .hold("tea");
        pool.await(pool.cluster(4).leases().hold("coffee"), AFTER_RELEASE);
        assertTrue(pool.await(next, AFTER_CRASH).isHeld());
    }

    @Test
    void nextHolderWaitsForAHolderThatPausesBrieflyAfterItsRelease() {
        start(Lock.LEASE, NO_GOSSIP);
        assertDraws(1, 3, LIMIT);
        pool.run(Duration.ofNanos(100_000)).pause(3).after(ofSeconds(3), () -> pool.resume(3));
        assertDraws(2, 4, ofMillis(3100));
    }

    /** The largest difference is too large for any number of cells. */
    @ParameterizedTest
    @ValueSource(ints = {100, 2_000, 14_000})
    void manyWritesArriveInPages(int count) {
        start(Lock.LEASE, NO_GOSSIP);
        Map<String, String> values = new LinkedHashMap<>();
        IntStream.range(0, count).forEach(i -> values.put("key" + i, "value"));
        pool.await(take(0).thenCompose(grant -> map(0).putAll(values).thenRun(grant::close)), LIMIT);
        pool.await(take(4), ofSeconds(2));
        assertEquals(count, map(4).size());
    }

    @Test
    void memberThatFetchesItsFirstStateDelaysNoClaim() {
        CompletableFuture<Void> ready = startBesideLargeState();
        int number = 0;
        while (!ready.isDone()) {
            assertDraws(++number, number % 3, ofSeconds(1));
            pool.run(ofMillis(250));
        }
        assertTrue(number > 10);
    }

    @Test
    void claimReadsAWriteThatOnlyAFetchingMemberHasConfirmed() {
        CompletableFuture<Void> ready = startBesideLargeState();
        pool.run(ofSeconds(1)).cutLink(2, 0).cutLink(2, 1);
        pool.await(
                pool.cluster(2).state().confirmedBy(1).map("stock", Codec.TEXT).put("tea", "1"), LIMIT);
        pool.crash(2).await(pool.cluster(1).forceLeave("n2", false), LIMIT);
        assertNull(map(1).get("tea"));
        assertDraws(2, 1, LIMIT);
        assertFalse(ready.isDone());
    }

    /** Starts machine 3, whose fetch from machine 0 takes about half a minute. */
    private CompletableFuture<Void> startBesideLargeState() {
        lock = Lock.CLAIM;
        pool = SimulatedClusters.of(4).seed(seed()).state(NO_GOSSIP).start();
        byte[] row = new byte[50_000];
        new SplittableRandom(1).nextBytes(row);
        for (int key = 0; key < 600; key++) {
            pool.await(pool.cluster(0).state().map("rows", Codec.BYTES).put("row" + key, row), LIMIT);
        }
        for (int node = 1; node < 3; node++) {
            pool.cluster(node).seeds(Seeds.of("n0"));
            pool.await(pool.cluster(node).ready(), LIMIT);
        }
        pool.run(ofSeconds(10)).network(Network.lan().withBandwidth(1_000_000));
        pool.cluster(3).seeds(Seeds.of("n0"));
        return pool.cluster(3).ready();
    }

    @Test
    void membersWithAFullStateOrNoneStillGetTheLease() {
        start(SimulatedClusters.of(5)
                .stateOf(node -> StateConfig.DEFAULTS.with(config -> {
                    config.maxBytes = node == 3 ? 24_000 : config.maxBytes;
                    config.enabled = node != 4;
                })));
        IntStream.range(0, 200).forEach(i -> map(0).put("key" + i, "value"));
        assertDraws(1, 0, LIMIT);
        pool.await(take(3), AFTER_RELEASE).close();
        pool.await(take(4), AFTER_RELEASE);
    }
}
