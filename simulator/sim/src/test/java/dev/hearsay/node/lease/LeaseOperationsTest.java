package dev.hearsay.node.lease;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.Condition;
import dev.hearsay.api.lease.Cooldowns;
import dev.hearsay.api.lease.Grant;
import dev.hearsay.api.lease.Holder;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.LinkAccess;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Leases and claims through typos, deploys and short faults, in virtual time. Machines 0 to 2 vote. */
class LeaseOperationsTest implements OneSeed {
    private final Map<Integer, String> lists = new HashMap<>();
    private SimulatedClusters pool;

    private SimulatedClustersBuilder builder(int nodes) {
        return SimulatedClusters.of(nodes)
                .seed(seed())
                .seeds(0, 1, 2)
                .voters(node -> List.of(lists.getOrDefault(node, "n0,n1,n2")));
    }

    private void start(int nodes) {
        pool = builder(nodes).start().run(ofSeconds(10));
    }

    private Leases at(int node) {
        return pool.cluster(node).leases();
    }

    private <T> T await(CompletableFuture<T> future) {
        return pool.await(future, ofSeconds(10));
    }

    private void restart(int node, String voters) {
        lists.put(node, voters);
        pool.crash(node).restart(node);
    }

    private List<String> conditions(int node) {
        return pool.cluster(node).conditions().current().stream()
                .map(Condition::name)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {"4; n0,n1,n2x", "4; n4", "2; n0,n1x,n2", "2; n2"})
    void strayMemberIsRefusedAndOthersKeepTheirLeases(int stray, String voters) {
        start(5);
        Lease lease = await(at(3).hold("job"));
        restart(stray, voters);
        var refused = at(stray).hold("job");
        pool.run(ofSeconds(30));
        assertFalse(refused.isDone());
        assertTrue(await(at(stray).status()).problem().orElseThrow().contains("Other voters are named by n0"));
        assertTrue(conditions(stray).contains("no_majority"));
        assertEquals(List.of("voters_differ"), conditions(3));
        pool.isolate(stray).run(ofSeconds(60));
        assertFalse(refused.isDone());
        assertTrue(lease.isHeld());
        await(at(0).hold("other"));
    }

    @Test
    void votersRestartInTurnBesideARivalList() {
        start(5);
        Lease lease = await(at(3).hold("job"));
        restart(4, "n4");
        var refused = at(4).hold("job");
        for (int voter = 0; voter < 6; voter++) {
            pool.crash(voter % 3).restart(voter % 3);
            await(at(voter % 3).ready());
        }
        pool.run(ofSeconds(10));
        assertTrue(lease.isHeld());
        assertFalse(refused.isDone());
    }

    @Test
    void votersStartBesideAFailedStrayThatDoesNotVote() {
        lists.put(3, "n0,n1,n2x");
        pool = builder(4).together().start().powerOff(3);
        await(at(0).hold("job"));
    }

    @Test
    void votersWaitForAFailedStrayThatMayVoteAndSayWhatToDo() {
        lists.put(3, "n3");
        pool = builder(4).together().start().powerOff(3);
        var wanted = at(0).hold("job");
        pool.run(ofSeconds(60));
        assertFalse(wanted.isDone());
        assertEquals(List.of("no_majority", "voters_differ"), conditions(0));
        pool.cluster(0)
                .conditions()
                .current()
                .forEach(each -> assertTrue(each.toString().matches(".*n3.*force-leave.*"), each.toString()));
        await(pool.cluster(0).forceLeave("n3", false));
        await(wanted);
    }

    @Test
    void forceLeaveWaitsOutTheRivalsLeases() {
        IntStream.range(0, 5).forEach(node -> lists.put(node, "n3"));
        pool = builder(5).seeds(3).start().run(ofSeconds(10));
        Lease rival = await(at(4).hold("job"));
        IntStream.range(0, 3).forEach(node -> restart(node, "n0,n1,n2"));
        var wanted = at(0).hold("job");
        pool.run(ofSeconds(10)).isolate(3, 4).run(ofSeconds(60));
        assertFalse(wanted.isDone(), "a voter that counts as failed still grants");
        pool.crash(3);
        var _ = pool.cluster(0).forceLeave("n3", false);
        assertTrue(rival.isHeld());
        await(wanted);
        assertFalse(rival.isHeld());
    }

    @Test
    void listsThatBeganApartKeepAtMostOneHolder() {
        lists.put(3, "n3");
        pool = builder(4).start().isolate(3).run(ofSeconds(20));
        List<Lease> both = List.of(await(at(0).hold("job")), await(at(3).hold("job")));
        pool.heal().await(() -> pool.cluster(0).member("n3").isPresent(), ofSeconds(60));
        pool.await(() -> !both.stream().allMatch(Lease::isHeld), ofSeconds(8));
    }

    @Test
    void voterIsReplacedWithoutTwoHolders() {
        start(5);
        Lease old = await(at(4).hold("job"));
        await(pool.cluster(2).leave());
        restart(3, "n0,n1,n3");
        var next = at(3).hold("job");
        pool.run(ofSeconds(10));
        assertTrue(old.isHeld());
        restart(0, "n0,n1,n3");
        assertTrue(pool.await(next, ofSeconds(15)).token() > old.token());
        assertFalse(old.isHeld());
    }

    @Test
    void groupsHaveTheirOwnVotersNamesAndCooldowns() {
        lists.putAll(Map.of(3, "n3", 4, "n4", 5, "n4"));
        pool = builder(6)
                .leaseGroups(List.of("", "", "", "mail", "billing", "Billing")::get)
                .start()
                .run(ofSeconds(10));
        for (int node : List.of(0, 3, 4)) {
            await(at(node).hold("job"));
            assertEquals(List.of(), conditions(node));
            assertFalse(await(pool.cluster(node).cooldowns().isActive("job")));
            await(pool.cluster(node).cooldowns().start("job", ofSeconds(60)));
            pool.run(ofSeconds(2));
        }
        assertEquals(Optional.empty(), await(at(5).tryHold("job")));
    }

    @Test
    void longTermOutlastsACutAndIsWaitedOutAfterAStart() {
        pool = builder(5).maxLeaseTerm(ofSeconds(30)).start().run(ofSeconds(31));
        assertThrows(IllegalArgumentException.class, () -> at(4).withTerm(ofSeconds(31)));
        Lease lease = await(at(4).withTerm(ofSeconds(30)).hold("job"));
        await(at(4).hold("short"));
        var next = at(0).hold("job");
        var moved = at(0).hold("short");
        pool.isolate(4).run(ofSeconds(15));
        assertTrue(moved.isDone());
        pool.heal().run(ofSeconds(3));
        assertTrue(lease.remaining().toSeconds() > 25);
        assertFalse(next.isDone());
        pool.isolate(4);
        List.of(0, 1, 2).forEach(voter -> pool.crash(voter).restart(voter));
        pool.await(at(3).hold("job"), ofSeconds(35));
        assertFalse(lease.isHeld());
    }

    @Test
    void leaseOutlastsAFirewallThatForgetsConnections() {
        start(4);
        Lease lease = await(at(3).hold("job"));
        pool.run(ofSeconds(2)).dropConnections(3).run(ofSeconds(10));
        assertTrue(lease.isHeld());
    }

    @Test
    void cooldownOutlivesItsProcessAndExpires() {
        start(4);
        await(pool.cluster(3).cooldowns().start("daily", ofSeconds(60)));
        pool.run(ofSeconds(1)).crash(3).restart(3);
        await(at(3).hold("daily"));
        assertTrue(await(pool.cluster(3).cooldowns().isActive("daily")));
        pool.powerOff(0).run(ofSeconds(60));
        assertFalse(await(pool.cluster(3).cooldowns().isActive("daily")));
    }

    @Test
    void cooldownIsUnknownWithoutAMajority() {
        start(4);
        pool.isolate(2, 3);
        await(pool.cluster(0).cooldowns().start("daily", Duration.ofHours(1)));
        for (String voters : List.of("silent", "failed")) {
            var active = pool.cluster(3).cooldowns().isActive("daily");
            String message = assertThrows(CompletionException.class, () -> pool.await(active, ofSeconds(60)), voters)
                    .getMessage();
            assertTrue(message.contains("needs the state of 2 of [n0, n1, n2]"), message);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stalledRequestReportsAMissingMajorityBeforeAnyVerdict(boolean holds) {
        start(4);
        if (holds) {
            await(at(2).hold("job"));
        }
        pool.pause(0).pause(1);
        var _ = holds ? null : at(2).tryHold("job");
        pool.await(() -> conditions(2).contains("no_majority"), Duration.ofMillis(holds ? 3100 : 2100));
        pool.resume(0).resume(1).await(() -> conditions(2).isEmpty(), ofSeconds(2));
    }

    @Seeded(10)
    void votersThatStartedApartGrantSoonAfterTheHeal(long seed) {
        pool = builder(5).seed(seed).seeds(0, 1, 2, 3, 4).start().crash(2).partition(List.of(0, 3), List.of(1, 4));
        var wanted = at(0).hold("job");
        pool.run(ofSeconds(20 + (seed - 1) % 10)).heal();
        await(wanted);
    }

    @Test
    void cutLinkBlocksOnlyTheClaimsOfItsEnds() {
        // Through a tunnel, n3 could win the claim.
        pool = LinkAccess.withoutTunnels(builder(6), node -> node == 3).start().run(ofSeconds(10));
        pool.cutLink(3, 5);
        var stuck = at(3).claim(List.of("job"));
        pool.run(ofSeconds(1));
        await(at(4).claim(List.of("job"))).close();
        pool.heal().await(stuck, ofSeconds(30));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyContenderGetsATurn(boolean claims) {
        start(5);
        Set<Integer> served = new HashSet<>();
        IntStream.range(0, 5).forEach(node -> takeInALoop(node, claims, served));
        pool.await(() -> served.size() == 5, ofSeconds(10));
    }

    private void takeInALoop(int node, boolean claims, Set<Integer> served) {
        CompletableFuture<? extends Grant> request = claims ? at(node).claim(List.of("job")) : at(node).hold("job");
        var _ = request.thenAccept(grant -> pool.after(Duration.ofMillis(10), () -> {
            served.add(node);
            grant.close();
            takeInALoop(node, claims, served);
        }));
    }

    @Test
    void lostLeaseAndMissingMajorityAreConditions() {
        start(4);
        await(at(3).hold("job"));
        pool.crash(0).crash(1).run(ofSeconds(30));
        assertEquals(List.of("no_majority", "lease_lost"), conditions(3));
        pool.restart(0);
        pool.await(() -> conditions(3).isEmpty(), Duration.ofMinutes(4));
    }

    @Test
    void abandonedWaitsTakeNothing() {
        start(3);
        List<Grant> held = List.of(await(at(0).hold("job")), await(at(0).claim(List.of("job"))));
        assertEquals(Optional.empty(), await(at(1).tryHold("job", ofSeconds(1))));
        assertEquals(Optional.empty(), await(at(1).tryClaim("job", ofSeconds(1))));
        var abandoned = at(1).hold("job");
        pool.run(ofSeconds(1));
        abandoned.complete(null);
        held.forEach(Grant::close);
        pool.run(ofSeconds(1));
        assertTrue(await(at(2).tryClaim("job", ofSeconds(1))).isPresent());
        Lease lease = await(at(2).tryHold("job", ofSeconds(1))).orElseThrow();
        pool.run(ofSeconds(2));
        assertTrue(lease.isHeld());
    }

    @Test
    void listenersAndRequestsFollowTheHolder() {
        start(4);
        List<String> heard = new ArrayList<>();
        var watch = at(3).onHolderChanged(
                        "job", holder -> heard.add(holder.map(Holder::member).orElse("none")));
        assertThrows(CompletionException.class, () -> await(at(3).requestHolder("job", RequestType.ECHO, new byte[1])));
        for (int node = 0; node < 2; node++) {
            try (Lease lease = await(at(node).hold("job"))) {
                pool.run(Duration.ofMillis(2300));
                assertEquals(1, await(at(3).requestHolder(lease.name(), RequestType.ECHO, new byte[1])).length);
            }
        }
        watch.close();
        pool.run(ofSeconds(3));
        assertEquals(List.of("none", "n0", "n1"), heard);
    }

    @Test
    void watchOfTheCooldownsHearsOnlyThatMap() {
        start(3);
        List<String> heard = new ArrayList<>();
        pool.cluster(0)
                .state()
                .map(Cooldowns.MAP, Codec.TEXT)
                .watch((key, value) -> heard.add(key + "=" + value.orElse("")));
        await(pool.cluster(1).state().map("other", Codec.TEXT).put("daily", "x"));
        for (int seconds : List.of(60, 0)) {
            await(pool.cluster(1).cooldowns().start("daily", ofSeconds(seconds)));
            pool.run(ofSeconds(2));
        }
        assertEquals(List.of("daily=n1", "daily="), heard);
    }
}
