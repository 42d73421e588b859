package dev.hearsay.node.lease;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.lease.Holder;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.api.lease.LeaseStatus;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.api.message.MemberUnreachableException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Leases on whole nodes in virtual time. Machines 0 to 2 vote. */
class LeasesTest implements OneSeed {
    private SimulatedClusters pool;
    private Lease held;

    private void start(int nodes, long seed) {
        start(SimulatedClusters.of(nodes).seed(seed).voters(0, 1, 2));
    }

    private void start(SimulatedClustersBuilder builder) {
        pool = builder.together().seeds(0, 1, 2).start().run(ofSeconds(6));
    }

    private Leases at(int node) {
        return pool.cluster(node).leases();
    }

    private Optional<Lease> tryHold(int node) {
        return pool.await(at(node).tryHold("job"), ofSeconds(15));
    }

    private LeaseStatus status(int node) {
        return pool.await(at(node).status(), ofMillis(1001));
    }

    /** Returns the longest time that the lease takes to reach one of three waiting members after the fault. */
    private Duration slowestMove(RandomSeeds seeds, IntConsumer fault) {
        Duration slowest = Duration.ZERO;
        for (long seed : seeds) {
            start(5, seed);
            int holder = seed % 2 == 0 ? 0 : 4;
            held = tryHold(holder).orElseThrow();
            CompletableFuture<Object> next =
                    CompletableFuture.anyOf(at(1).hold("job"), at(2).hold("job"), at(3).hold("job"));
            pool.run(ofMillis(3000 + 337 * seed % 5000));
            Duration before = pool.now();
            fault.accept(holder);
            assertTrue(((Lease) pool.await(next, ofSeconds(10))).token() > held.token());
            assertFalse(held.isHeld());
            Duration took = pool.now().minus(before);
            slowest = took.compareTo(slowest) > 0 ? took : slowest;
        }
        System.out.println("the slowest move took " + slowest.toMillis() + " ms");
        return slowest;
    }

    @Seeded(12)
    void aLeaseMovesWithinFiveAndAHalfSecondsOfAKill(RandomSeeds seeds) {
        assertTrue(slowestMove(seeds, node -> pool.crash(node)).toMillis() <= 5500);
    }

    @Seeded(12)
    void aLeaseMovesWithinFiveAndAHalfSecondsOfACut(RandomSeeds seeds) {
        assertTrue(slowestMove(seeds, node -> pool.isolate(node)).toMillis() <= 5500);
    }

    @Seeded(12)
    void aLeaseMovesWithinATenthOfASecondOfItsRelease(RandomSeeds seeds) {
        assertTrue(slowestMove(seeds, node -> held.close()).toMillis() <= 100);
    }

    @Test
    void everyMemberCanAskWhoHoldsIt() {
        start(4, seed());
        assertEquals(Optional.empty(), pool.await(at(0).holder("job"), ofMillis(50)));
        Lease lease = tryHold(3).orElseThrow();
        assertEquals(Optional.empty(), tryHold(1));
        assertEquals(Optional.empty(), tryHold(3), "not reentrant");
        Holder holder = new Holder("job", "n3", lease.token(), 3);
        assertEquals(Optional.of(holder), pool.await(at(0).holder("job"), ofMillis(50)));
        assertEquals(List.of(holder), status(1).leases());
        assertEquals(Optional.empty(), status(1).problem());
    }

    @Test
    void theHolderStaysWhileTheVotersRestartInTurn() {
        start(4, seed());
        Lease lease = tryHold(3).orElseThrow();
        for (int voter = 0; voter < 6; voter++) {
            pool.crash(voter % 3).run(ofMillis(700L * voter)).restart(voter % 3);
            Duration started = pool.now();
            pool.await(at(voter % 3).ready(), ofSeconds(6));
            assertEquals(Leases.TERM, pool.now().minus(started));
        }
        pool.run(ofSeconds(10));
        assertTrue(lease.isHeld());
    }

    @Test
    void tokensRiseAcrossARestartOfAll() {
        start(3, seed());
        long before = tryHold(0).orElseThrow().token();
        IntStream.range(0, 3).forEach(pool::crash);
        IntStream.range(0, 3).forEach(pool::restart);
        assertTrue(pool.await(at(1).hold("job"), ofSeconds(6)).token() > before);
    }

    @Test
    void aMinorityGetsNoLeaseAndIsToldWhy() {
        start(3, seed());
        pool.isolate(0).run(ofSeconds(60));
        assertEquals(
                "cannot get 'job': no majority of the voters has agreed within 10 s (n0: agreed; n1: no answer; n2: no answer)",
                assertThrows(CompletionException.class, () -> tryHold(0))
                        .getCause()
                        .getMessage());
        assertEquals(
                Optional.of("a lease needs 2 of 3 voters, and 1 can vote: n1 does not answer, n2 does not answer"),
                status(0).problem());
        assertThrows(CompletionException.class, () -> pool.await(at(0).holder("job"), ofSeconds(2)));
    }

    @Test
    void votesReachAVoterThatCountsAsFailedAndRequestsStillFailFast() {
        start(3, seed());
        pool.isolate(0).isolate(1);
        CompletableFuture<Lease> lease = at(0).hold("job");
        pool.run(Duration.ofMinutes(5));
        var request = pool.cluster(0).request("n1", RequestType.ECHO, new byte[0]);
        assertTrue(
                assertThrows(CompletionException.class, () -> pool.await(request, ofMillis(1)))
                                .getCause()
                        instanceof MemberUnreachableException);
        assertEquals(
                ClusterMember.Status.FAILED,
                pool.cluster(0).member("n1").orElseThrow().status());
        pool.heal();
        pool.await(lease, ofSeconds(10));
    }

    @Test
    void aPausedHolderKnowsAtOnceThatItsLeaseHasEnded() {
        start(4, seed());
        Lease lease = tryHold(3).orElseThrow();
        pool.pause(3).run(ofMillis(4750));
        assertFalse(lease.isHeld());
        pool.resume(3).run(ofSeconds(1));
        assertFalse(lease.isHeld());
        assertTrue(lease.ended().isDone());
        assertEquals("1", pool.cluster(3).stats().get("hearsay.leases_lost"));
    }

    @Test
    void aWallClockThatJumpsEndsTheLeaseButNotThePromisedTime() {
        start(4, seed());
        Lease lease = tryHold(3).orElseThrow();
        CompletableFuture<Lease> next = at(0).hold("job");
        pool.run(ofSeconds(1));
        Duration promised = lease.remaining();
        pool.setClock(3, Duration.ofHours(1));
        assertFalse(lease.isHeld());
        pool.setClock(3, Duration.ZERO).run(promised.minusMillis(1));
        assertFalse(lease.isHeld());
        assertFalse(next.isDone());
        pool.await(next, ofSeconds(2));
    }

    @Test
    void oneVoterWithAWrongClockIsOutvotedAndShown() {
        start(3, seed());
        pool.setClock(0, Duration.ofHours(1)).crash(0).restart(0);
        pool.run(ofSeconds(6));
        assertTrue(tryHold(0).isPresent());
        assertEquals(LeaseStatus.State.CLOCK_SKEW, status(1).voters().get(0).state());
    }

    @Test
    void membersThatNameDifferentVotersGetNoTwoMajorities() {
        start(SimulatedClusters.of(6).voters(node -> node < 3 ? List.of("n0,n1,n2") : List.of("n3", "n4", "n5")));
        pool.await(pool.cluster(0).tags(Map.of("a", "b")), ofSeconds(1));
        List<CompletableFuture<Lease>> both = List.of(at(0).hold("job"), at(3).hold("job"));
        pool.run(ofSeconds(30)).isolate(3, 4, 5).run(Duration.ofMinutes(2));
        assertFalse(both.get(0).isDone() || both.get(1).isDone());
        assertTrue(status(0).problem().orElseThrow().contains("Other voters are named by n3, n4, n5"));

        List.of("n3", "n4", "n5").forEach(gone -> pool.await(pool.cluster(0).forceLeave(gone, false), ofSeconds(5)));
        // The voters wait out the votes that their rivals may have given: a round, a term and the next attempt.
        // LeaseOperationsTest.forceLeaveWaitsOutTheRivalsLeases has two holders without that wait.
        pool.await(both.get(0), ofSeconds(8));
    }

    @Test
    void aMemberWithoutVotersIsToldWhatToSetAndBlocksNobody() {
        start(SimulatedClusters.of(4).voters(node -> node < 3 ? List.of("n2", "n1", "n0") : List.of()));
        assertTrue(assertThrows(IllegalStateException.class, () -> at(3).hold("job"))
                .getMessage()
                .contains("-voters=a,b,c"));
        assertTrue(tryHold(0).isPresent());
    }

    @Test
    void leadRunsTheJobAgainAndAgainUntilItIsClosed() {
        start(3, seed());
        List<Long> tokens = new ArrayList<>();
        var leading = at(0).lead("job", lease -> tokens.add(lease.token()));
        pool.run(ofMillis(3500));
        leading.close();
        pool.run(ofSeconds(5));
        assertEquals(4, tokens.size());
        assertEquals(tokens.stream().sorted().distinct().toList(), tokens);
        assertTrue(tryHold(1).isPresent());
    }

    @Test
    void contendersOnASlowNetworkFindAHolderWithAVoterDown() {
        start(SimulatedClusters.of(10).voters(0, 1, 2).network(Network.fixed(ofMillis(80))));
        pool.powerOff(1);
        pool.await(
                CompletableFuture.anyOf(IntStream.range(2, 10)
                        .mapToObj(node -> at(node).hold("job"))
                        .toArray(CompletableFuture<?>[]::new)),
                ofSeconds(10));
    }

    @Test
    void aThousandLeasesAreRenewedAndOneMoreIsRefused() {
        start(4, seed());
        List<CompletableFuture<Lease>> all = IntStream.range(0, Leases.MAX_LEASES)
                .mapToObj(job -> at(3).hold("job/" + job))
                .toList();
        pool.run(ofSeconds(2));
        long before = Long.parseLong(pool.cluster(3).stats().get("hearsay.link_bytes_out"));
        pool.run(ofSeconds(6));
        long perSecond = (Long.parseLong(pool.cluster(3).stats().get("hearsay.link_bytes_out")) - before) / 6;
        assertTrue(all.stream().allMatch(each -> each.isDone() && each.join().isHeld()));
        assertTrue(perSecond < 150_000, perSecond + " bytes a second");
        assertTrue(assertThrows(CompletionException.class, () -> tryHold(3))
                .getMessage()
                .contains("limit"));
    }
}
