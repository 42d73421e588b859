package dev.hearsay.node.join;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** A member's name passes to a process at another address when the old process is gone, and not otherwise. */
@Tag("slow")
class MovedMemberTest {
    private static final Duration PATIENCE = ofSeconds(30);
    private static final int MOVES = 1;
    private static final int OBSERVER = 2;

    private SimulatedClusters clusters;

    @Seeded(5)
    void lateReplyOfAMovedSeedDoesNotBringItsOldAddressBack(long seed) {
        clusters = SimulatedClusters.of(3).seed(seed).start().run(ofSeconds(5));
        clusters.network(Network.fixed(ofMillis(500)));
        var late = clusters.cluster(OBSERVER).join("n1");
        clusters.await(() -> clusters.cluster(MOVES).members().size() == 2, PATIENCE);
        clusters.network(Network.lan());
        clusters.await(clusters.powerOff(MOVES).restartElsewhere(MOVES).join("n0"), PATIENCE);
        clusters.await(clusters.cluster(OBSERVER).join("n0"), PATIENCE);
        assertTrue(listsPresentAddress(OBSERVER) && !late.isDone());

        clusters.await(late, PATIENCE);

        assertTrue(listsPresentAddress(OBSERVER));
    }

    @Seeded(6)
    void memberThatWasCutOffAcceptsASuccessorWithoutConfirmations(long seed) {
        clusters = SimulatedClusters.of(8).seed(seed).seeds(0).start().run(ofSeconds(70));
        clusters.isolate(OBSERVER).crash(MOVES).restartElsewhere(MOVES);
        clusters.run(ofSeconds(10)).heal();

        clusters.await(clusters.cluster(OBSERVER).join("n0"), PATIENCE);

        clusters.await(() -> IntStream.range(0, 8).allMatch(this::listsPresentAddress), ofSeconds(15));
    }

    @Seeded(5)
    void holderThatHasAnsweredKeepsItsNameAtAMemberThatIsCutOff(long seed) {
        clusters = SimulatedClusters.of(4).seed(seed).start();
        clusters.await(clusters.cluster(OBSERVER).join("n0", "n1"), PATIENCE);
        var _ = clusters.run(ofSeconds(70)).crash(3).restartAs(3, MOVES).join("n2");

        clusters.run(ofSeconds(2)).isolate(OBSERVER).run(ofSeconds(12));

        assertTrue(listsPresentAddress(OBSERVER));
    }

    /** The split is long enough for a verdict on the old process, but too short for all verdicts on the other side. */
    @Seeded(6)
    void verdictOnTheOldAddressDoesNotOutlastAShortSplit(long seed) {
        clusters = SimulatedClusters.of(16).seed(seed).seeds(0).start().run(ofSeconds(70));
        clusters.isolate(12, 13, 14, 15).await(clusters.cluster(MOVES).announceRestart(ofSeconds(60)), PATIENCE);
        clusters.crash(MOVES).restartElsewhere(MOVES);
        clusters.await(() -> listsPresentAddress(0), PATIENCE);
        clusters.run(ofSeconds(3)).heal();

        clusters.await(() -> IntStream.range(0, 16).allMatch(this::listsPresentAddress), ofSeconds(10));
    }

    private boolean listsPresentAddress(int observer) {
        var listed = clusters.cluster(observer).member(clusters.name(MOVES)).orElseThrow();
        return listed.address().equals(clusters.cluster(MOVES).self().address());
    }
}
