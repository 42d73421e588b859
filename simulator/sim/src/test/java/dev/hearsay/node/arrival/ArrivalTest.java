package dev.hearsay.node.arrival;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Lifecycle;
import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.api.SeedSource;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.State;
import dev.hearsay.api.service.Service;
import dev.hearsay.core.Config;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a starting member is ready, in virtual time. */
class ArrivalTest implements OneSeed {
    private static final Duration BOUND = ofMinutes(2);
    private static final Duration AT_ONCE = ofMillis(200);

    private SimulatedClusters pool = SimulatedClusters.of(4).seed(seed()).start();

    @Seeded(30)
    @Tag("slow")
    void newcomersThatStartTogetherHaveTheWholeState(long seed) {
        pool = SimulatedClusters.of(5).seed(seed).start().crash(3).crash(4);
        List<String> seeds = new ArrayList<>(List.of("n0", "n1", "n2", "n3", "n4"));
        Collections.shuffle(seeds, new Random(seed * 7919));
        IntStream.range(0, 3).forEach(node -> pool.cluster(node).seeds(Seeds.of(seeds)));
        IntStream.range(0, 500).forEach(key -> write(0, "k" + key));
        pool.run(ofSeconds(20));
        List<CompletableFuture<Integer>> reads = new ArrayList<>();
        for (int node = 3; node < 5; node++) {
            pool.restart(node).seeds(Seeds.of(seeds));
            reads.add(keysWhenReady(node));
        }
        reads.forEach(read -> assertEquals(500, pool.await(read, BOUND)));
    }

    @Seeded(5)
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sourceThatRestartsEmptyDoesNotMakeANewcomerReady(boolean elsewhere, RandomSeeds seeds) {
        for (long seed : seeds) {
            pool = SimulatedClusters.of(3).seed(seed).start();
            seeds(1, "n0");
            IntStream.range(0, 500).forEach(key -> write(0, "k" + key));
            pool.run(ofSeconds(20)).network(Network.lan().withBandwidth(10_000)).pause(1);
            pool.cluster(2).seeds(Seeds.of("n0", "n1"));
            CompletableFuture<Integer> read = keysWhenReady(2);
            pool.await(() -> life(2).phase() == Phase.FETCHING, BOUND);
            pool.crash(0).after(ofSeconds(8), () -> pool.resume(1));
            (elsewhere ? pool.restartElsewhere(0) : pool.restart(0)).seeds(Seeds.of("n1", "n2"));
            assertEquals(500, pool.await(read, BOUND));
        }
    }

    @Seeded(10)
    void soleSeedThatRestartsUnderSuspicionIsFoundAgain(long seed) {
        pool = SimulatedClusters.of(5).seed(seed).seeds(0).start();
        write(1, "k");
        pool.run(ofMinutes(2)).powerOff(0);
        pool.await(() -> pool.cluster(1).member("n0").orElseThrow().status() == ClusterMember.Status.SUSPECT, BOUND);
        pool.run(ofSeconds(1)).restart(0);
        pool.await(() -> map(0).get("k") != null, BOUND);
        pool.awaitAgreement(BOUND);
    }

    @Test
    void newcomersThatStartTogetherAskOnlyTheirSeed() {
        pool = SimulatedClusters.of(20).seed(seed()).start();
        IntStream.range(1, 20).forEach(node -> seeds(node, "n0"));
        for (int node = 1; node < 20; node++) {
            awaitReady(node, AT_ONCE);
            assertEquals("1", pool.cluster(node).stats().get("hearsay.links"));
        }
    }

    @Test
    void aWatcherHearsThePhasesInOrder() {
        List<Phase> heard = new ArrayList<>();
        seeds(1, "n0");
        life(1).watch(heard::add);
        awaitReady(1, AT_ONCE);
        assertFalse(life(1).founded());
        assertEquals("", life(1).reason());
        pool.run(AT_ONCE);
        assertEquals(List.of(Phase.SEARCHING, Phase.FETCHING, Phase.READY), heard);
    }

    @Test
    void aFirstMemberFoundsThePoolAtOnce() {
        pool.crash(1);
        seeds(0, "n0", "n1");
        awaitReady(0, AT_ONCE);
        assertTrue(life(0).founded());
    }

    @Test
    void aMemberThatStopsWhileSearchingHasFoundedNothing() {
        pool.wrongKey(1, true);
        seeds(1, "n0");
        pool.run(AT_ONCE).crash(1).crash(0);
        assertFalse(life(1).founded());
        assertTrue(life(0).founded());
    }

    @Seeded(10)
    void aColdStartMergesAllStoresFirst(long seed) {
        pool = SimulatedClusters.of(4).seed(seed).durable(node -> true).start();
        IntStream.range(0, 4).forEach(node -> write(node, "k" + node));
        IntStream.range(0, 4).forEach(pool.run(ofSeconds(5))::crash);
        IntStream.range(0, 4).forEach(node -> pool.restart(node).seeds(Seeds.of("n0", "n1", "n2", "n3")));
        IntStream.range(0, 4)
                .mapToObj(this::keysWhenReady)
                .toList()
                .forEach(read -> assertEquals(4, pool.await(read, AT_ONCE)));
    }

    @Test
    void refusedNewcomersTakeNothingUntilTheyAreOverridden() {
        pool.wrongKey(1, true).wrongKey(2, true).wrongKey(3, true);
        seeds(1, "n0", "n2");
        seeds(2, "n0", "n1");
        seeds(3, "n1");
        List<Integer> acquired = new ArrayList<>();
        pool.cluster(1)
                .partitions()
                .amongAll()
                .count(16)
                .onAcquire((partition, state) -> acquired.add(partition))
                .build();
        var claim = pool.cluster(1).leases().claim(List.of("job"));
        pool.run(ofMinutes(10));
        IntStream.of(1, 2, 3).forEach(node -> assertTrue(life(node).reason().contains("refuses")));
        assertEquals("1", pool.cluster(1).stats().get("hearsay.condition_join_refused"));
        assertEquals(List.of(), acquired);
        assertFalse(claim.isDone());
        assertThrows(
                IllegalStateException.class,
                () -> pool.cluster(1).state().backup().exportTo(OutputStream.nullOutputStream()));

        life(1).ignoreRefusals();
        pool.await(() -> claim.isDone() && !acquired.isEmpty(), BOUND);
        awaitReady(2, BOUND);
        assertEquals("0", pool.cluster(1).stats().get("hearsay.condition_join_refused"));
    }

    @Test
    void aNewcomerWaitsForAPausedSeedWithTheOnlyCopy() {
        write(0, "key");
        pool.pause(0);
        seeds(1, "n0");
        pool.run(ofSeconds(100));
        assertEquals(Phase.SEARCHING, life(1).phase());
        assertTrue(life(1).reason().contains("does not answer"), life(1)::reason);
        pool.resume(0);
        awaitReady(1, ofSeconds(5));
        assertEquals(1, map(1).size());
    }

    @Test
    void aPausedSeedAlsoHoldsBackThoseThatJoinItsNewcomer() {
        write(0, "key");
        pool.pause(0);
        seeds(1, "n0");
        seeds(2, "n1");
        pool.run(ofSeconds(100));
        assertEquals(Phase.SEARCHING, life(2).phase());
        assertTrue(life(2).reason().contains("no answer from a seed or DNS (n1)"), life(2)::reason);
        pool.resume(0);
        for (int node = 1; node <= 2; node++) {
            awaitReady(node, ofSeconds(7));
            assertEquals(1, map(node).size());
            assertFalse(life(node).founded());
        }
    }

    @Test
    void aHungSeedPreventsABootstrapUntilItStops() {
        pool.pause(0);
        seeds(1, "n0");
        pool.run(ofMinutes(10));
        assertEquals(Phase.SEARCHING, life(1).phase());
        pool.crash(0);
        awaitReady(1, ofSeconds(20));
        assertTrue(life(1).founded());
    }

    @Test
    void aSeedWithoutPowerDelaysFoundingByOneTimeout() {
        pool.powerOff(0);
        seeds(1, "n0");
        awaitReady(1, ofSeconds(11));
    }

    @Test
    void aStrayBesideAGoodSeedDelaysNobody() {
        pool.wrongKey(2, true);
        seeds(1, "n2", "n0");
        awaitReady(1, AT_ONCE);
    }

    @Test
    void aStalledFetchFromALiveMemberKeepsTheNewcomerUnready() {
        Config slowVerdicts = Config.lan().toBuilder().suspicionMult(1000).build();
        pool = SimulatedClusters.of(2)
                .seed(seed())
                .config(slowVerdicts)
                .network(Network.lan().withBandwidth(5_000))
                .start();
        IntStream.range(0, 2000).forEach(key -> write(0, "k" + key));
        seeds(1, "n0");
        pool.await(() -> life(1).phase() == Phase.FETCHING, BOUND);
        // The moments with a network are too short for the whole transfer.
        for (int attempt = 0; attempt < 15; attempt++) {
            pool.isolate(0).run(ofSeconds(40)).heal().run(ofMillis(500));
        }
        assertEquals(Phase.FETCHING, life(1).phase(), () -> "it has " + map(1).size() + " keys");
        assertEquals(2000, pool.await(keysWhenReady(1), BOUND));
    }

    @Test
    void aStalledMergeEndsWithTheData() {
        stallMerge();
        pool.heal();
        assertEquals(2000, pool.await(keysWhenReady(1), BOUND));
    }

    @Test
    void aStalledMergeEndsWithBootstrapAlways() {
        stallMerge();
        life(1).bootstrap(Bootstrap.ALWAYS);
        awaitReady(1, AT_ONCE);
    }

    private void stallMerge() {
        Config slowVerdicts = Config.lan().toBuilder().suspicionMult(1000).build();
        pool = SimulatedClusters.of(2)
                .seed(seed())
                .config(slowVerdicts)
                .network(Network.lan().withBandwidth(5_000))
                .start();
        IntStream.range(0, 2000).forEach(key -> write(0, "k" + key));
        life(0).bootstrap(Bootstrap.NEVER);
        seeds(1, "n0");
        pool.await(() -> life(1).phase() == Phase.FETCHING, BOUND);
        pool.isolate(0).run(ofSeconds(90));
        assertEquals("another starting member does not deliver its shared state (n0)", life(1).reason());
        assertEquals("1", pool.cluster(1).stats().get("hearsay.condition_join_refused"));
    }

    @Test
    void aSoleSeedWithAWrongKeyWaitsWhileItsClusterCalls() {
        seeds(1, "n0");
        awaitReady(1, BOUND);
        pool.await(pool.terminate(0), BOUND);
        pool.run(ofSeconds(8)).wrongKey(0, true).restart(0);
        var starting = life(0).hold();
        seeds(0, "n0");
        pool.run(ofSeconds(15));
        starting.close();
        pool.run(ofMinutes(1));
        assertEquals(Phase.SEARCHING, life(0).phase());
    }

    @Test
    void aRefusalEndsWhenTheSeedLetsTheMemberIn() {
        pool.wrongKey(0, true);
        seeds(1, "n0");
        pool.run(ofSeconds(10)).crash(0).wrongKey(0, false).run(ofSeconds(10)).restart(0);
        seeds(0, "n1");
        awaitReady(1, ofSeconds(15));
    }

    @Test
    void aRefusalOutlastsAPauseOfTheRefusedMember() {
        pool.wrongKey(1, true).wrongKey(2, true);
        seeds(1, "n0");
        seeds(2, "n1");
        pool.run(ofSeconds(5)).pause(1).run(ofSeconds(3)).resume(1).run(BOUND);
        assertEquals(Phase.SEARCHING, life(1).phase());
        assertEquals(Phase.SEARCHING, life(2).phase());
    }

    @Test
    void aFounderStaysReadyWhenAStrayAppears() {
        pool.crash(1).wrongKey(1, true);
        seeds(0, "n0", "n1");
        awaitReady(0, AT_ONCE);
        pool.restart(1);
        pool.run(BOUND);
        assertEquals(Phase.READY, life(0).phase());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyARefusalByTheOwnPoolCounts(boolean foreign) {
        SeedSource table = new SeedSource() {
            @Override
            public List<String> seeds(ClusterMember self) {
                return List.of("n0", "n1");
            }

            @Override
            public boolean mayBeForeign(String seed) {
                return foreign;
            }
        };
        pool.wrongKey(1, true).cluster(1).pool().seeds(Seeds.of(), List.of(table));
        pool.run(AT_ONCE);
        assertEquals(foreign ? Phase.READY : Phase.SEARCHING, life(1).phase());
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 20, 50})
    void aRestartedSoleSeedSoonHasTheCatalog(int secondsDown) {
        IntStream.range(0, 4).forEach(node -> seeds(node, "n0"));
        pool.await(pool.cluster(1).services().register(Service.of("stock", 80)), BOUND);
        pool.run(ofSeconds(5)).await(pool.cluster(0).leave(), BOUND);
        Cluster seed = pool.crash(0).run(ofSeconds(secondsDown)).restart(0);
        pool.await(() -> !seed.services().instances("stock").isEmpty(), ofSeconds(2));
    }

    @Test
    void aMemberThatAnotherStartingMemberFindsTakesNoClaim() {
        List<CompletableFuture<?>> claims = new ArrayList<>();
        var _ = life(0).hold();
        var _ = life(1).hold();
        pool.cluster(0).listen(event -> claims.add(pool.cluster(0).leases().claim(List.of("job" + claims.size()))));
        pool.await(pool.cluster(1).join("n0"), BOUND);
        pool.run(ofSeconds(5));
        assertFalse(claims.get(0).isDone());

        pool.await(pool.cluster(0).join("n2"), BOUND);
        pool.await(claims.get(0), BOUND);
    }

    @Test
    void aMemberThatStopsBeforeItsJoinTakesNoClaim() {
        pool.isolate(1);
        life(1).bootstrap(Bootstrap.NEVER);
        seeds(1, "n0");
        CompletableFuture<?> claim = pool.cluster(1).leases().claim(List.of("job"));
        pool.run(ofSeconds(45));

        pool.await(pool.cluster(1).shutdown(), BOUND);
        assertThrows(CompletionException.class, () -> pool.await(claim, BOUND));
    }

    private CompletableFuture<Integer> keysWhenReady(int node) {
        return pool.cluster(node).ready().thenApply(done -> map(node).size());
    }

    private void awaitReady(int node, Duration within) {
        pool.await(() -> life(node).phase() == Phase.READY, within);
    }

    private void seeds(int node, String... seeds) {
        pool.cluster(node).seeds(Seeds.of(seeds));
    }

    private Lifecycle life(int node) {
        return pool.cluster(node).lifecycle();
    }

    private void write(int node, String key) {
        pool.await(map(node).put(key, "v"), BOUND);
    }

    private State.SharedMap<String> map(int node) {
        return pool.cluster(node).state().map("m", Codec.TEXT);
    }
}
