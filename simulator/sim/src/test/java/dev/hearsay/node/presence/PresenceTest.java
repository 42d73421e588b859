package dev.hearsay.node.presence;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.Seeds;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How n0 sees n1. n2 has yet to join. */
class PresenceTest implements OneSeed {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final SimulatedClusters clusters =
            SimulatedClusters.of(3).seed(seed()).start();
    private final NodePresence presence = clusters.cluster(0).feature(NodePresence.class);

    @BeforeEach
    void join() {
        clusters.cluster(1).seeds(Seeds.of("n0"));
        clusters.run(ofSeconds(10));
    }

    @Test
    void memberThatShutsDownIsStoppingAndThenEnded() {
        assertEquals(Presence.RUNNING, presence.of("n1"));
        clusters.cluster(1).gracefulLeave().drainPeriod(ofSeconds(5));
        var _ = clusters.cluster(1).shutdown();

        clusters.run(ofSeconds(2));
        assertEquals(Presence.STOPPING, presence.of("n1"));
        clusters.run(MINUTE);
        assertEquals(Presence.ENDED, presence.of("n1"));
    }

    @Test
    void restartingMemberIsSilentOnceItIsOverdue() {
        clusters.await(clusters.cluster(1).announceRestart(ofSeconds(20)), MINUTE);

        clusters.powerOff(1).run(ofSeconds(10));
        assertEquals(Presence.RESTARTING, presence.of("n1"));
        clusters.run(MINUTE);
        assertEquals(Presence.SILENT, presence.of("n1"));
    }

    @Test
    void pausedMemberStaysSilentAfterADial() {
        clusters.pause(1).run(MINUTE);

        assertFalse(isGone(0));
        assertEquals(Presence.SILENT, presence.of("n1"));
        assertEquals(List.of("n1"), presence.absentees());
    }

    @Test
    void refusalReachesAllSubscribersAndLastsUntilTheNameReturns() {
        List<String> heard = new ArrayList<>();
        presence.onEnded(heard::add);
        clusters.crash(1).run(MINUTE);

        assertEquals(List.of("n1"), heard);
        assertTrue(isGone(0));
        assertEquals(Presence.ENDED, presence.of("n1"));
        assertEquals(List.of(), presence.absentees());

        clusters.restart(1).seeds(Seeds.of("n0"));
        clusters.run(MINUTE).powerOff(1).run(MINUTE);
        assertEquals(Presence.SILENT, presence.of("n1"));
    }

    @Test
    void newcomerCanDialAMemberThatItNeverListed() {
        clusters.crash(1).run(MINUTE).cluster(2).seeds(Seeds.of("n0"));
        clusters.run(ofSeconds(5));

        assertTrue(clusters.cluster(2).member("n1").isEmpty());
        assertTrue(isGone(2));
    }

    @Test
    void shutdownDoesNotTrustARefusalFromBeforeASplit() {
        clusters.crash(1).run(MINUTE);
        assertTrue(isGone(0));
        clusters.isolate(0).restart(1);
        clusters.await(clusters.cluster(0).state().map("flags", Codec.TEXT).put("k", "v"), MINUTE);

        assertTrue(clusters.await(clusters.cluster(0).shutdown(), MINUTE).lostData());
    }

    private boolean isGone(int asker) {
        return clusters.await(clusters.cluster(asker).pool().isGone("n1"), MINUTE);
    }
}
