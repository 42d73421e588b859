package dev.hearsay.gossipsub.router;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.Explanation.Standing;
import dev.hearsay.gossipsub.Scoring;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The promises of {@link Scoring}. The transcripts show the single terms. */
class ScoresTest {
    private final Script script = new Script();

    private void run(String... commands) {
        Stream.of(commands).forEach(script::run);
    }

    @Test
    void fourInvalidMessagesGraylistAPeerWithTheBestPossibleRecord() {
        run("join x 10", "join y 10", "join z 10", "connect a on x y z", "wait 300");
        run("traffic x 5 50 a", "traffic y 5 50 a", "traffic z 5 50 a");
        assertEquals(50, script.explain("a").score(), 1e-9);
        run("a: invalid x m1", "a: invalid x m2", "a: invalid x m3", "a: invalid x m4");
        assertEquals(
                "graylisted: 4 invalid messages on \"x\"", script.explain("a").summary());
    }

    @Test
    void silenceOnAnyNumberOfTopicsLeavesAPeerItsGossip() {
        List<String> topics = List.of("v", "w", "x", "y", "z");
        topics.forEach(topic -> run("join " + topic + " 10"));
        run("connect a,b on v w x y z", "wait 5");
        for (int i = 0; i < 50; i++) {
            for (String topic : topics) {
                run("a: valid " + topic + " m" + i);
            }
        }
        run("wait 1");
        assertEquals(-80, script.explain("b").score(), 1e-9);
        assertEquals(Standing.NO_MESH, script.explain("b").standing());
    }

    @Test
    void earlyGraftsCountOnlyOnTheWorstTopic() {
        List<String> topics = List.of("v", "w", "x", "y", "z");
        topics.forEach(topic -> run("join " + topic));
        run("connect a on v w x y z");
        topics.forEach(topic -> run("a: prune " + topic + " 20", "a: graft " + topic));
        assertEquals(0, script.explain("a").score(), 1e-9, "early grafts add up across topics");
    }

    /** When we are overloaded, answers come too late through no fault of the neighbor. */
    @Test
    void brokenPromisesEndGossipButNeverGraylist() {
        run("join tx", "connect a on tx");
        IntStream.range(0, 120).forEach(i -> {
            run("a: ihave tx m" + i, "a: ihave tx n" + i, "wait 1");
            assertFalse(
                    script.router().isGraylisted(Script.peer("a")),
                    () -> script.explain("a").toString());
        });
        assertTrue(script.router().dropped(DropReason.LOW_SCORE) > 100);
    }

    @Test
    void theSettingsMoveTheThresholdsAndWeights() {
        script.config.scoring(Scoring.defaults()
                .withThresholds(-1, -2, -3)
                .withInvalidPenalty(1.5)
                .withReportPenalty(1)
                .withPeersPerAddress(1));
        run("join tx", "connect a crowded", "a: invalid tx m1");
        assertEquals(Standing.NO_GOSSIP, script.explain("a").standing());
        run("report a late");
        assertEquals(Standing.NO_PUBLISH, script.explain("a").standing());
        run("connect b crowded");
        assertEquals("graylisted: 2 peers at 192.0.2.1", script.explain("b").summary());
    }

    @Test
    void withoutScoringNothingCounts() {
        run("config no-scoring", "join tx", "connect a on tx");
        IntStream.range(0, 20).forEach(i -> run("a: invalid tx m" + i, "report a liar", "wait 1"));
        assertEquals(0, script.explain("a").score());
        assertEquals(List.of("a"), script.run("mesh tx"));
    }

    @Test
    void aRestartedNeighborIsNotPunishedForAnEarlierBackoff() {
        run("join tx", "connect a on tx", "a: prune tx 10", "disconnect a", "connect a on tx");
        assertTrue(script.run("a: graft tx").contains("GRAFTED a: it asked"), "an honest peer is punished");
    }
}
