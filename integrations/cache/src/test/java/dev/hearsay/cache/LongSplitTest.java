package dev.hearsay.cache;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Condition;
import dev.hearsay.api.Seeds;
import dev.hearsay.core.Config;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Silence is not death: n2 is cut off from n0 and n1, and goes on writing. Heartbeats expire within an hour. */
@Tag("slow")
class LongSplitTest implements OneSeed {
    private static final Duration FORGETS = ofMinutes(90);

    private final Instances app = new Instances(SimulatedClusters.of(3)
            .seed(seed())
            .config(Config.lan().toBuilder().reapFailedAfter(FORGETS).build()));
    private final SimulatedClusters sim = app.sim;

    private void assertBoundHoldsOnBothSides() {
        for (int step = 0; step < 160; step++) {
            app.assertNoOlderThan(Instances.BOUND, 0, 2);
            app.assertNoOlderThan(Instances.BOUND, 2, 0);
            app.change(0, 0);
            app.change(2, 2);
            sim.run(ofMillis(250));
        }
    }

    private Optional<Condition> condition(int node) {
        return sim.cluster(node).conditions().current().stream()
                .filter(each -> each.name().equals("cache_degraded"))
                .findAny();
    }

    private void restart(int node, int seed) {
        sim.await(sim.cluster(node).leave(), ofSeconds(60));
        sim.await(sim.crash(node).restart(node).join(sim.name(seed)), ofSeconds(5));
        app.caches.set(node, app.builder(node).start());
        sim.run(ofSeconds(10));
    }

    @ParameterizedTest(name = "{0} minutes, the readers restart: {1}")
    @CsvSource({"2,false", "2,true", "70,false", "70,true"})
    void boundHoldsThroughTheSplitAndItsEnd(int minutes, boolean restarts) {
        sim.isolate(2).run(ofMinutes(minutes));
        if (restarts) {
            restart(0, 1);
            restart(1, 0);
            restart(0, 1);
        }
        assertBoundHoldsOnBothSides();
        assertTrue(condition(0).orElseThrow().detail().contains("n2"));
        assertTrue(condition(0).orElseThrow().remedy().contains("force-leave"));

        sim.heal()
                .await(
                        () -> sim.cluster(0)
                                .member("n2")
                                .filter(n2 -> n2.status().live())
                                .isPresent(),
                        ofMinutes(3));
        sim.isolate(2).run(ofMinutes(2));
        assertBoundHoldsOnBothSides();

        sim.heal().awaitAgreement(ofMinutes(3));
        assertBoundHoldsOnBothSides();
        assertTrue(app.keepsValues(0) && app.keepsValues(2));
        assertEquals(Optional.empty(), condition(0));
    }

    @ParameterizedTest(name = "it rejects n2 at {0} members")
    @ValueSource(ints = {1, 2})
    void boundHoldsBehindAFirewallThatRejectsConnections(int members) {
        var network = sim.run(ofSeconds(20)).simulation();
        network.cuts().rejecting(network.nodes(0, members), network.nodes(2, 3));
        assertBoundHoldsOnBothSides();
        sim.run(ofMinutes(2));
        assertBoundHoldsOnBothSides();
        assertEquals(members == 1, app.keepsValues(0));
    }

    @Test
    void soleInstanceOfItsSideWaitsAfterARestart() {
        app.caches.get(1).close();
        sim.run(ofSeconds(2)).isolate(2).run(ofMinutes(2));
        restart(0, 1);
        assertBoundHoldsOnBothSides();
    }

    @Test
    void minorityBypassesItsCachesOnlyForAMinute() {
        sim.isolate(2).run(ofSeconds(30));
        app.read(2, 1);
        assertNull(app.rows(2).getIfPresent(1));
        sim.run(ofSeconds(40));
        app.read(2, 1);
        assertNotNull(app.rows(2).getIfPresent(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"force-leave", "prune", "restart", "forgotten"})
    void waitForALostMachineEndsWithItsMember(String end) {
        sim.powerOff(2).run(ofMinutes(2));
        restart(1, 0);
        assertFalse(app.keepsValues(0) || app.keepsValues(1));
        switch (end) {
            case "restart" -> sim.await(sim.restart(2).join("n0"), ofSeconds(5));
            case "forgotten" -> sim.run(FORGETS);
            default -> sim.await(sim.cluster(0).forceLeave("n2", end.equals("prune")), ofSeconds(30));
        }
        sim.run(ofSeconds(end.equals("restart") ? 70 : 10));
        assertEquals(List.of(true, true), List.of(app.keepsValues(0), app.keepsValues(1)));
        assertEquals(Optional.empty(), condition(0));
    }

    @Test
    void completeListEndsTheWaitAlsoAtTheReplacement() {
        List<Integer> pods = new ArrayList<>(List.of(1, 2));
        sim.dns(name -> List.copyOf(pods)).await(sim.cluster(0).leave(), ofSeconds(60));
        pods.forEach(pod -> sim.cluster(pod).seeds(Seeds.of("ready=ready/pods")));
        sim.crash(0).run(ofMinutes(2)).powerOff(2);
        pods.set(1, 0);
        sim.restart(0).seeds(Seeds.of("ready=ready/pods"));
        app.caches.set(0, app.builder(0).start());
        sim.run(ofMinutes(4));
        assertEquals(List.of(true, true), List.of(app.keepsValues(0), app.keepsValues(1)));
    }

    @Test
    void explicitSettingGivesUpTheBound() {
        app.caches.get(0).close();
        app.caches.set(0, app.builder(0).giveUpAfter(ofSeconds(30)).start());
        sim.run(ofSeconds(5)).isolate(2).run(ofSeconds(40));
        assertEquals(List.of(true, false), List.of(app.keepsValues(0), app.keepsValues(1)));
    }
}
