package dev.hearsay.node.arrival;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.internal.BootstrapWaits;
import dev.hearsay.node.arrival.Deployment.Outcome;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Latency;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StartTogetherTest {
    @Seeded(20)
    void membersThatJoinOneSeedAtOnceListEachOtherWithoutWaitingForGossip(long seed) {
        SimulatedClusters pool = SimulatedClusters.of(20).seed(seed).start();
        for (int node = 1; node < pool.size(); node++) {
            var _ = pool.cluster(node).join("n0");
            pool.run(ofMillis(3));
        }
        pool.run(ofMillis(20));
        pool.clusters().forEach(cluster -> assertEquals(20, cluster.members().size()));
    }

    @Seeded
    void founderComparesNoStateWithMembersThatHaveNone(long seed) {
        Deployment pool = new Deployment(SimulatedClusters.of(20).seed(seed), Bootstrap.AUTO);
        IntStream.range(0, 20).forEach(node -> pool.start(node, "n0,n1,n2"));
        pool.timeUntilReady();
        for (Cluster member : pool.clusters.clusters()) {
            String exchanges = member.stats().get("hearsay.state_exchanges");
            assertTrue(Integer.parseInt(exchanges) <= 10, "a member has begun " + exchanges + " exchanges");
        }
    }

    @Seeded
    void latecomersToASlowBootstrapOpenFewLinks(long seed) {
        Network slow = Network.lan().withLatency(Latency.uniform(ofMillis(25), ofMillis(100)));
        Deployment pool = new Deployment(SimulatedClusters.of(64).seed(seed).network(slow), Bootstrap.AUTO);
        for (int node = 0; node < 64; node++) {
            pool.start(node, "n0,n1,n2").clusters.run(ofMillis(50));
        }
        pool.timeUntilReady();
        for (int node = 48; node < 64; node++) {
            String links = pool.clusters.cluster(node).stats().get("hearsay.links_opened");
            assertTrue(Integer.parseInt(links) <= 10, "n" + node + " has opened " + links + " links");
        }
    }

    @Seeded
    void waitingMembersHoldTheirQuestionsAndLatecomersOnlyAtTwo(long seed) {
        Deployment pool = new Deployment(SimulatedClusters.of(48).seed(seed), Bootstrap.AUTO);
        for (int node = 0; node < 48; node++) {
            pool.start(node, "n0,n1,n2").clusters.run(ofMillis(node == 39 ? 1000 : 0));
            pool.clusters.cluster(node).lifecycle().hold();
        }
        Cluster oldest = pool.after(11).clusters.cluster(0);
        Cluster latecomer = pool.clusters.cluster(47);
        assertTrue(questions(oldest) <= 100, "the oldest has asked " + questions(oldest));
        assertTrue(questions(latecomer) <= 10, "the latecomer has asked " + questions(latecomer));

        int before = questions(latecomer);
        pool.after(45);
        assertEquals(before, questions(latecomer));
        pool.after(60);
        assertEquals(before + 2, questions(latecomer));
    }

    @Seeded
    void latecomerAsksAnotherElderWhenItsOwnFails(long seed) {
        Deployment pool = new Deployment(SimulatedClusters.of(48).seed(seed), Bootstrap.NEVER);
        IntStream.range(0, 48).forEach(node -> pool.start(node, "n0").clusters.run(ofMillis(node == 39 ? 1000 : 0)));
        pool.after(5);
        IntStream.range(1, 40).forEach(node -> {
            if (node % 2 == 0) {
                pool.powerOff(node);
            } else {
                pool.kill(node).start(node, "n0");
            }
        });
        pool.clusters.cluster(0).lifecycle().bootstrap(Bootstrap.ALWAYS);
        assertEquals(Outcome.READY, pool.outcome());
    }

    @Seeded
    void latecomerBootstrapsIfTheEldersNeverWill(long seed) {
        Deployment pool = new Deployment(SimulatedClusters.of(40).seed(seed), Bootstrap.NEVER);
        IntStream.range(0, 39).forEach(node -> pool.start(node, "n0"));
        pool.after(2).start(39, "n0").clusters.cluster(39).lifecycle().bootstrap(Bootstrap.AUTO);
        assertEquals(Outcome.READY, pool.outcome());
    }

    @Seeded
    void latecomerLeavesTheBootstrapToEldersThatOnlyNeedTime(long seed) {
        Deployment pool = new Deployment(SimulatedClusters.of(40).seed(seed), Bootstrap.AUTO);
        BootstrapWaits patient = new BootstrapWaits(ofSeconds(40), Duration.ZERO, "", false);
        IntStream.range(0, 39)
                .forEach(node -> patient.applyTo(pool.start(node, "n0").clusters.cluster(node)));
        Cluster latecomer = pool.after(2).start(39, "n0").clusters.cluster(39);
        assertEquals(Outcome.READY, pool.outcome());
        assertFalse(latecomer.lifecycle().founded());
        assertTrue(questions(latecomer) < Sample.MAX_MEMBERS, "the latecomer has asked " + questions(latecomer));
    }

    @Seeded(3)
    void mergeEndsAlthoughEachAnswerTakesSeconds(long seed) {
        Deployment pool = new Deployment(
                SimulatedClusters.of(2).seed(seed).network(Network.fixed(ofMillis(1200))), Bootstrap.AUTO);
        assertEquals(Outcome.READY, pool.start(0, "n0,n1").start(1, "n0,n1").outcome());
    }

    @Seeded
    void overloadedLatecomerKeepsWaitingForFewMembers(long seed) {
        Deployment pool = new Deployment(SimulatedClusters.of(41).seed(seed), Bootstrap.NEVER);
        IntStream.range(0, 40).forEach(node -> pool.start(node, "n0,n1,n2"));
        SimulatedClusters clusters = pool.after(2).start(40, "n0,n1,n2").clusters;
        for (int second = 0; second < 20; second++) {
            clusters.run(ofMillis(700)).pause(40).run(ofMillis(300)).resume(40);
        }
        String links = clusters.cluster(40).stats().get("hearsay.links_opened");
        assertTrue(Integer.parseInt(links) <= 10, "it has opened " + links + " links");
    }

    private static int questions(Cluster member) {
        return Integer.parseInt(member.stats().get("hearsay.requests_out"));
    }

    @Seeded
    void readyMemberThatCallsLateIsFoundAmongMoreNewcomersThanTheSampleHolds(long seed) {
        Deployment pool = new Deployment(SimulatedClusters.of(48).seed(seed), Bootstrap.AUTO).form(2, "n0");
        pool.stop(0).clusters.pause(1);
        pool.start(0, "n0");
        IntStream.range(2, 48).forEach(node -> pool.start(node, "n0"));
        pool.after(1).clusters.resume(1);
        assertEquals(Outcome.READY, pool.outcome());
    }

    /** The late member is a seed, or merely the youngest member. */
    @ParameterizedTest
    @ValueSource(strings = {"n0,n1,n39", "n0,n1"})
    void membersThatNeverBootstrapFindAYoungReadyMember(String seeds) {
        Deployment pool = new Deployment(SimulatedClusters.of(40), Bootstrap.NEVER);
        IntStream.range(0, 39).forEach(node -> pool.start(node, seeds));
        Cluster founder = pool.after(5).clusters.restart(39);
        founder.lifecycle().bootstrap(Bootstrap.ALWAYS);
        pool.clusters.await(founder.ready(), ofSeconds(5));
        pool.clusters.await(founder.join("n0"), ofSeconds(5));
        assertEquals(Outcome.READY, pool.outcome());
    }

    @Seeded(always = 2)
    void oldestMembersWaitForTheDataOfSeedsThatStartLate(long seed) {
        SimulatedClusters clusters = SimulatedClusters.of(39)
                .seed(seed)
                .seeds(0, 1, 2)
                .bootstrapWaits()
                .durable(node -> node < 2)
                .start();
        IntStream.range(2, 39).forEach(clusters::crash);
        clusters.await(clusters.cluster(0).ready(), ofSeconds(60));
        var map = clusters.cluster(0).state().confirmedByAll().map("stored", Codec.TEXT);
        IntStream.range(0, 40)
                .forEach(key -> map.put("key-" + key, "x".repeat(20_000)).join());
        clusters.crash(0).crash(1).run(ofSeconds(60));
        // The transfer outlasts the wait before a bootstrap.
        clusters.network(Network.lan().withBandwidth(400_000));

        List<Integer> keysWhenReady = new ArrayList<>();
        IntStream.range(0, 39)
                .forEach(node -> clusters.after(ofMillis((node < 2 ? 8_000 : 0) + 20L * node), () -> {
                    Cluster member = clusters.restart(node);
                    member.lifecycle().bootstrap(Bootstrap.MAJORITY);
                    var _ = member.ready()
                            .thenRun(() -> keysWhenReady.add(
                                    member.state().map("stored", Codec.TEXT).size()));
                }));
        clusters.await(() -> keysWhenReady.size() == 39, ofMinutes(5));
        assertEquals(Collections.nCopies(39, 40), keysWhenReady);
    }
}
