package dev.hearsay.node.state;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.State.SharedCounter;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A counter with a time to live is whole until it is gone. */
class CounterExpiryTest implements OneSeed {
    private static final Duration MINUTE = ofSeconds(60);

    private final SimulatedClusters clusters = SimulatedClusters.of(3)
            .seed(seed())
            .seeds(0, 1, 2)
            .durable()
            .start()
            .run(ofSeconds(10));

    @AfterEach
    void close() {
        clusters.close();
    }

    @Test
    void anAdditionAtAnotherMemberRenewsAll() {
        hits(0).add(5, MINUTE).join();
        clusters.run(ofSeconds(40));
        List<String> changes = new ArrayList<>();
        clusters.cluster(2).state().watch(change -> changes.add(change.collection()));
        hits(1).add(1, MINUTE).join();
        assertEquals(List.of(6L), valuesDuring(ofSeconds(59)));
        assertEquals(List.of("hits"), changes);
        assertEquals(List.of(6L, 0L), valuesDuring(ofSeconds(5)));
    }

    @Test
    void aShorterTimeEndsNothingEarly() {
        hits(0).add(5, MINUTE).join();
        clusters.run(ofSeconds(1));
        hits(1).add(1, ofSeconds(5)).join();
        assertEquals(List.of(6L, 0L), valuesDuring(ofSeconds(70)));
    }

    @Test
    void theCountsOfAKilledProcessAreRenewedAndSaved() {
        hits(0).add(5, MINUTE).join();
        clusters.run(ofSeconds(30)).crash(0).restart(0).ready().join();
        hits(0).add(1, MINUTE).join();
        clusters.run(ofSeconds(2)).crash(0).crash(1).crash(2);
        List.of(0, 1, 2).forEach(clusters::restart);
        clusters.run(ofSeconds(15));
        assertEquals(List.of(6L, 0L), valuesDuring(MINUTE));
    }

    @Test
    void aRenewalHidesNoAdditionAndUndoesNoClear() {
        hits(0).add(5, MINUTE).join();
        hits(2).add(100, MINUTE).join();
        clusters.run(ofSeconds(10)).isolate(1);
        hits(0).clear().join();
        hits(0).add(2, MINUTE).join();
        clusters.run(ofSeconds(1));
        var _ = hits(1).add(1, ofSeconds(90));
        clusters.run(ofSeconds(1)).heal().run(ofSeconds(30));
        assertEquals(List.of(3L), valuesDuring(ofSeconds(1)));
    }

    @ParameterizedTest
    @CsvSource({"0, false", "2, false", "0, true", "2, true"})
    void aMemberThatMissesTheRenewalsEndsNoCount(int absent, boolean killed) {
        // Unlike a first version, a second one leaves a tombstone.
        hits(0).add(50, MINUTE).join();
        hits(0).add(50, MINUTE).join();
        clusters.run(ofSeconds(1));
        var _ = killed ? clusters.crash(absent) : clusters.isolate(absent);
        addEveryTwentySeconds(15);
        var _ = killed ? clusters.restart(absent) : clusters.heal();
        addEveryTwentySeconds(5);
        assertEquals(List.of(120L), valuesDuring(ofSeconds(5)));
    }

    /** The late addition is gone only if its side has had it expired for minutes. */
    @ParameterizedTest
    @CsvSource({"2, 0, 105", "4, 0, 107", "15, 0, 118", "1, 4, 108", "1, 14, 115"})
    void aProcessThatAddsInASplitKeepsTheCountsThatTheOtherSideRenews(int before, int after, long total) {
        hits(0).add(100, MINUTE).join();
        clusters.run(ofSeconds(1)).isolate(0);
        addEveryTwentySeconds(before);
        var _ = hits(0).add(3, MINUTE);
        addEveryTwentySeconds(after);
        clusters.run(ofSeconds(1)).heal().run(ofSeconds(20));
        assertEquals(List.of(total), valuesDuring(ofSeconds(5)));
    }

    @Test
    void aRenewalUndoesNoClearOfASideWhoseLaterCountsHaveExpired() {
        hits(0).add(100, MINUTE).join();
        clusters.run(ofSeconds(1)).isolate(0);
        addEveryTwentySeconds(1);
        var _ = hits(0).clear();
        clusters.run(ofSeconds(1));
        var _ = hits(0).add(3, MINUTE);
        addEveryTwentySeconds(14);
        clusters.heal().run(ofSeconds(20));
        assertEquals(List.of(15L), valuesDuring(ofSeconds(5)));
    }

    @Test
    void aProcessThatAddsRightAfterAPauseKeepsItsCounts() {
        hits(0).add(100, MINUTE).join();
        clusters.run(ofSeconds(1)).pause(0);
        addEveryTwentySeconds(4);
        clusters.isolate(0).resume(0);
        var _ = hits(0).add(3, MINUTE);
        clusters.run(ofSeconds(1)).heal().run(ofSeconds(20));
        assertEquals(List.of(107L), valuesDuring(ofSeconds(5)));
    }

    @Test
    void anAdditionAtTheStartOfASplitEndsNoCount() {
        hits(0).add(100, MINUTE).join();
        clusters.run(ofSeconds(1)).isolate(0);
        var _ = hits(0).add(3, MINUTE);
        addEveryTwentySeconds(4);
        clusters.heal().run(ofSeconds(20));
        assertEquals(List.of(107L), valuesDuring(ofSeconds(5)));
    }

    private void addEveryTwentySeconds(int times) {
        for (int i = 0; i < times; i++) {
            hits(1).add(1, MINUTE).join();
            clusters.run(ofSeconds(20));
        }
    }

    @Test
    void steadyAdditionsLoseNothingAndRarelyRewriteOtherShares() {
        Random random = new Random(seed());
        long before = writes();
        for (int i = 0; i < 3000; i++) {
            // The first member falls silent.
            var _ = hits(i < 10 ? 0 : 1 + random.nextInt(2)).add(1, MINUTE);
            clusters.run(ofMillis(random.nextInt(100)));
        }
        assertEquals(List.of(3000L, 0L), valuesDuring(ofSeconds(70)));
        assertTrue(writes() - before < 3300, writes() - before + " entries");
    }

    private long writes() {
        return clusters.clusters().stream()
                .mapToLong(member -> Long.parseLong(member.state().stats().get("writes")))
                .sum();
    }

    /** Lets the last write spread, and returns the values that any member then shows, in their order. */
    private List<Long> valuesDuring(Duration time) {
        Set<Long> values = new LinkedHashSet<>();
        for (int step = 0; step < time.toMillis() / 250; step++) {
            clusters.run(ofMillis(250));
            List.of(0, 1, 2).forEach(member -> values.add(hits(member).value()));
        }
        return List.copyOf(values);
    }

    private SharedCounter hits(int member) {
        return clusters.cluster(member).state().counter("hits");
    }
}
