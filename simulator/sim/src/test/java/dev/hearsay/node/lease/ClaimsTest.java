package dev.hearsay.node.lease;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.lease.Claim;
import dev.hearsay.api.lease.Holder;
import dev.hearsay.api.lease.LeaseException;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.LinkAccess;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.Tags;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Claims on whole nodes in virtual time. */
class ClaimsTest implements OneSeed {
    private SimulatedClusters pool;

    private void start(int nodes, long seed) {
        pool = SimulatedClusters.of(nodes).seed(seed).together().start().run(ofSeconds(5));
    }

    private Leases at(int node) {
        return pool.cluster(node).leases();
    }

    private Optional<Claim> tryClaim(int node, String... names) {
        return pool.await(at(node).tryClaim(List.of(names)), ofSeconds(31));
    }

    private List<String> listed(int node) {
        return at(node).claims().stream()
                .map(holder -> holder.name() + "@" + holder.member())
                .toList();
    }

    @Seeded(3)
    void oneOfTwentyContendersWins(long seed) {
        start(20, seed);
        List<CompletableFuture<Optional<Claim>>> all = IntStream.range(0, 20)
                .mapToObj(node -> at(node).tryClaim("task"))
                .toList();
        pool.await(() -> all.stream().allMatch(CompletableFuture::isDone), ofMillis(200));
        List<Claim> won = all.stream().flatMap(each -> each.join().stream()).toList();
        assertEquals(1, won.size());
        assertEquals(20, won.get(0).agreed());
    }

    @Test
    void aMemberAloneClaimsAtOnce() {
        pool = SimulatedClusters.of(1).seed(seed()).start();
        assertEquals(
                1, pool.await(at(0).tryClaim("a"), Duration.ZERO).orElseThrow().agreed());
    }

    @Test
    void aMemberThatIsJoiningAsksTheClusterFirst() {
        pool = SimulatedClusters.of(2).seed(seed()).start();
        assertTrue(tryClaim(0, "a").isPresent());
        var _ = pool.cluster(1).join("n0");
        assertEquals(Optional.empty(), tryClaim(1, "a"));
        assertEquals(List.of("a@n0"), listed(1));
    }

    @Test
    void aFolderCoversWhatIsBelowItAndSeveralNamesGoTogether() {
        start(3, seed());
        Claim file = tryClaim(1, "src/a/A.java").orElseThrow();
        for (String taken : List.of("src/", "src/a/", "src/a/A.java")) {
            assertEquals(Optional.empty(), tryClaim(2, "docs/", taken), taken);
        }
        assertEquals(List.of("src/a/A.java@n1"), listed(2));
        Claim near = tryClaim(2, "docs/", "src/a/A.java2", "src/ab/", "src").orElseThrow();
        assertEquals(Optional.empty(), tryClaim(0, "docs/deep/er"));
        assertEquals(
                List.of("docs/"),
                at(0).claims("docs/x").stream().map(Holder::name).toList());

        assertEquals(Optional.empty(), tryClaim(1, "src/a/A.java"), "not reentrant");
        file.close();
        near.close();
        assertTrue(tryClaim(1, "src/a/B.java").isPresent());
        assertTrue(tryClaim(1, "src/a/").isPresent());
    }

    @Test
    void aReleaseWakesWhoeverWaitsAndTheTokenRises() {
        start(3, seed());
        pool.setClock(2, Duration.ofHours(-1));
        Claim first = tryClaim(1, "a").orElseThrow();
        CompletableFuture<Claim> next = at(2).claim(List.of("a"));
        pool.run(ofSeconds(60));
        assertFalse(next.isDone());
        first.close();
        assertTrue(pool.await(next, ofMillis(100)).token() > first.token());
        assertTrue(first.ended().isDone());
        assertFalse(first.isHeld());
    }

    @Seeded(10)
    void aKilledHoldersClaimMovesWithinHalfASecond(long seed) {
        start(5, seed);
        int holder = (int) (seed % 4);
        assertTrue(tryClaim(holder, "a").isPresent());
        CompletableFuture<Claim> next = at(4).claim(List.of("a"));
        List<List<String>> heard = new ArrayList<>();
        pool.run(ofSeconds(1));
        at(4).onClaimsChanged(() -> heard.add(listed(4)));
        pool.crash(holder);
        assertEquals(4, pool.await(next, ofMillis(500)).agreed());
        pool.run(ofMillis(1));
        assertEquals(List.of(List.of(), List.of("a@n4")), heard);
    }

    @Test
    void eachSideOfASplitHasAHolderAndTheLaterOneStays() {
        start(5, seed());
        Claim earlier = tryClaim(0, "dir/").orElseThrow();
        pool.isolate(0, 1);
        // A member that still lists the holder would vouch for its claim.
        pool.await(
                () -> IntStream.range(2, 5)
                        .allMatch(node -> !pool.cluster(node)
                                .member("n0")
                                .orElseThrow()
                                .status()
                                .live()),
                ofSeconds(30));
        Claim later = tryClaim(4, "dir/file").orElseThrow();
        assertEquals(3, later.agreed());
        assertTrue(earlier.isHeld());

        pool.heal().awaitAgreement(Duration.ofMinutes(2));
        pool.await(earlier.ended(), ofSeconds(2));
        pool.run(ofSeconds(1));
        assertTrue(later.isHeld());
        IntStream.range(0, 5).forEach(node -> assertEquals(List.of("dir/file@n4"), listed(node)));
    }

    @Test
    void aRestartThatNobodyNoticesFreesTheClaims() {
        start(3, seed());
        assertTrue(tryClaim(1, "a").isPresent());
        // The links have closed by then.
        pool.run(Duration.ofMinutes(5)).powerOff(1);
        var _ = pool.restart(1).join("n0");
        pool.await(() -> listed(0).isEmpty() && listed(2).isEmpty(), ofSeconds(2));
    }

    @Test
    void aNewMemberLearnsTheClaimsAndALeaveEndsThem() {
        pool = SimulatedClusters.of(2).seed(seed()).start();
        Claim claim = tryClaim(0, "a").orElseThrow();
        var _ = pool.cluster(1).join("n0");
        pool.await(() -> listed(1).equals(List.of("a@n0")), ofSeconds(1));
        pool.await(pool.cluster(0).leave(), ofSeconds(10));
        assertFalse(claim.isHeld());
        assertEquals(List.of(), listed(1));
    }

    @Test
    void membersWithoutClaimsAreNotAskedAndBystandersPayNothingBeforeTheFirstClaim() {
        start(3, seed());
        assertFalse(pool.cluster(1).stats().containsKey("hearsay.claims_held"));
        pool.simulation()
                .updateMeta(
                        0,
                        Tags.encode(
                                Map.of(), EnumSet.complementOf(EnumSet.of(Capability.LEASES, Capability.HEARTBEATS))));
        pool.run(ofSeconds(2));
        assertEquals(2, tryClaim(1, "a").orElseThrow().agreed());
        assertEquals("1", pool.cluster(1).stats().get("hearsay.claims_held"));
        assertFalse(pool.cluster(0).stats().containsKey("hearsay.claims_held"));
    }

    @Test
    void aLiveMemberThatCannotBeReachedIsNamed() {
        pool = LinkAccess.withoutTunnels(SimulatedClusters.of(4).seed(seed()), node -> node == 2)
                .together()
                .start();
        pool.run(ofSeconds(5)).cutLink(1, 2);
        CompletionException failure = assertThrows(CompletionException.class, () -> tryClaim(1, "a"));
        assertEquals(
                "cannot get 'a': member 'n2' counts as live, but has not answered within 30 s",
                failure.getCause().getMessage());
        assertTrue(tryClaim(3, "a").isPresent());
    }

    @Test
    void aCancelledRequestLeavesNothingBehind() {
        start(3, seed());
        Claim first = tryClaim(0, "a").orElseThrow();
        CompletableFuture<Claim> waiting = at(1).claim(List.of("a"));
        pool.run(ofSeconds(1));
        waiting.cancel(false);
        first.close();
        pool.run(ofSeconds(1));
        assertEquals(List.of(), listed(2));
    }

    @Test
    void tenThousandClaimsCostNoTrafficWhileHeldAndOneMoreIsRefused() {
        start(3, seed());
        List<CompletableFuture<Optional<Claim>>> all = IntStream.range(0, Leases.MAX_CLAIMS)
                .mapToObj(task -> at(1).tryClaim("task/" + task))
                .toList();
        pool.run(ofSeconds(2));
        assertTrue(all.stream().allMatch(each -> each.getNow(Optional.empty()).isPresent()));
        assertEquals(Leases.MAX_CLAIMS, at(2).claims().size());
        String sent = pool.cluster(1).stats().get("hearsay.link_bytes_out");
        assertTrue(Long.parseLong(sent) < 200L * Leases.MAX_CLAIMS, sent);
        pool.run(ofSeconds(60));
        assertEquals(sent, pool.cluster(1).stats().get("hearsay.link_bytes_out"));
        assertInstanceOf(
                LeaseException.class,
                assertThrows(CompletionException.class, () -> tryClaim(1, "more"))
                        .getCause());
    }

    @Test
    void badNamesAreRefusedAtOnce() {
        start(1, seed());
        for (String name : List.of("", "é".repeat(513), "half\ud800")) {
            assertThrows(IllegalArgumentException.class, () -> at(0).tryClaim(name));
        }
        assertThrows(IllegalArgumentException.class, () -> at(0).tryClaim(List.of()));
    }
}
