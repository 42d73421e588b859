package dev.hearsay.gossipsub.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.gossipsub.Scoring;
import dev.hearsay.gossipsub.router.Footprint;
import dev.hearsay.gossipsub.router.RouterConfig;
import dev.hearsay.gossipsub.trial.OpenAttackRun;
import dev.hearsay.seeds.Seeded;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What routers achieve together, under the {@link Checkers}. */
@Tag("slow")
class PromisesTest {
    @Seeded(value = 1, full = 2)
    void nobodyIsGraylistedWithoutAttackersDownToATenthOfTheRate(long seed) {
        for (double share : new double[] {1, 0.1}) {
            CalmRun run = CalmRun.of(share, 30, 30, seed);
            assertEquals(0, run.graylisted());
            assertEquals(0, run.deliveries().lost());
        }
    }

    /** Its links carry messages one way only, so P3 prunes some honest peers. */
    @Seeded(value = 1, full = 2)
    void aSinglePublisherLosesNothing(long seed) {
        CalmRun run = CalmRun.of(1, 1, 30, seed);
        assertEquals(0, run.deliveries().lost());
        assertTrue(run.lowestScore() > Scoring.defaults().gossipThreshold(), run::toString);
    }

    @Seeded(value = 1, full = 2)
    void liarsAreCutOutAndHonestMessagesArrive(long seed) {
        PeerNetwork network = new PeerNetwork(seed).expectPerSecond(10);
        network.observe(new Checkers(network));
        // Small tables and meshes, so that their bounds are reached.
        Footprint bounds = new Footprint(150, 100_000, 3, 1);
        List<SimPeer> peers = network.add(
                30, RouterConfig.builder().mesh(3, 4, 5).bounds(bounds).build());
        List<SimPeer> honest = peers.subList(2, peers.size());
        SimPeer forger = peers.get(0);
        SimPeer withholder = peers.get(1);
        forger.behave(Conduct.FORGER);
        withholder.behave(Conduct.WITHHOLDER);
        network.dial(peers, peers, 5);
        network.run(Duration.ofSeconds(2));
        List<SimPeer> victims = honest.stream().filter(forger::isConnectedTo).toList();
        Deliveries deliveries = network.observe(new Deliveries(honest));
        network.publishSteadily(honest, 400, 10, 2048);

        network.publishSteadily(List.of(forger), 4, 1, 2048);
        network.run(Duration.ofSeconds(4));
        for (SimPeer peer : victims) {
            assertEquals(
                    "graylisted: 4 invalid messages on \"blocks\"",
                    peer.explain(forger).summary());
            assertFalse(peer.isConnectedTo(forger));
        }

        network.run(Duration.ofSeconds(45));
        assertEquals(0, deliveries.lost());
        for (SimPeer peer : honest) {
            assertFalse(
                    peer.mesh().contains(withholder),
                    () -> peer.explain(withholder).toString());
        }
    }

    @ParameterizedTest
    @EnumSource(Attack.class)
    void scoringDrivesSybilsOutOfTheMeshesAndLosesNothing(Attack attack) {
        AttackRun run = AttackRun.of(attack, Defense.SCORED, 20, 80, 1);
        assertEquals(0, run.deliveries().lost());
        assertEquals(0, run.honestGraylisted());
        assertTrue(run.sybilShare() < 0.25, run::toString);
    }

    @Test
    void coldBootThroughASeedLosesLessThanOnePercentAtTheDefaults() {
        OpenAttackRun run = OpenAttackRun.of(Attack.COLD_BOOT, 25, 20, 1);

        assertTrue(run.lostPercent() < 1, run::toString);
    }

    @Test
    void idontwantSavesMoreThanAFifthOfTheBytesOfLargeMessages() {
        SpreadRun without = SpreadRun.ofLargeMessages(false, 100, 1);
        SpreadRun with = SpreadRun.ofLargeMessages(true, 100, 1);
        assertEquals(0, with.deliveries().lost());
        assertTrue(with.copies() < 0.79 * without.copies(), () -> with + " beside " + without);
    }
}
