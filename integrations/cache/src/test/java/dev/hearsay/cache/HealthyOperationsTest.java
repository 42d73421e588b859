package dev.hearsay.cache;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.github.benmanes.caffeine.cache.Ticker;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Without a fault, a row that nobody changes stays cached. Above 32 members, shared state spreads by gossip. */
@Tag("slow")
class HealthyOperationsTest {
    private static final int UNCHANGED = -1;

    @ParameterizedTest(name = "{0} instances, {1} evictions in a millisecond, the writer leaves: {2}")
    @CsvSource({"3,10000,false", "3,20,false", "3,10000,true", "36,10000,true"})
    void tenThousandEvictionsRemoveOnlyTheirKeys(int size, int pace, boolean leaves) {
        Instances app = new Instances(size, 1);
        IntStream.range(0, size).forEach(node -> app.read(node, UNCHANGED));
        IntStream.range(0, 9_999).forEach(key -> app.read(1, key));
        for (int key = 0; key < 10_000; key++) {
            app.change(0, key);
            if ((key + 1) % pace == 0) {
                app.sim.run(ofMillis(1));
            }
        }
        if (leaves) {
            leave(app, 0);
        }
        app.sim.await(() -> app.rows(1).estimatedSize() <= 1, ofSeconds(2));
        app.sim.run(ofSeconds(7));
        IntStream.range(1, size).forEach(node -> assertKept(app, node));
        if (!leaves) {
            assertEquals(
                    Set.of("hearsay.cache/default"),
                    app.sim.cluster(1).state().snapshot().facts("n0").keySet());
        }
    }

    @ParameterizedTest(name = "{0} instances, the caches open after {1} s")
    @CsvSource({"4,0", "4,8", "36,0"})
    void gracefulRestartsUnderTheSameNameClearNothing(int size, int seconds) {
        Instances app = new Instances(size, 1);
        IntStream.range(0, size).forEach(node -> app.read(node, UNCHANGED));
        for (int node = 0; node < 3; node++) {
            app.read(3, node);
            app.change(node, node);
            leave(app, node);
            app.sim.await(app.sim.run(ofSeconds(1)).restart(node).join("n3"), ofSeconds(5));
            app.sim.run(ofSeconds(seconds));
            app.caches.set(node, app.builder(node).start());
            app.sim.run(ofSeconds(1));
            assertEquals(1, app.read(3, node));
        }
        app.sim.run(ofSeconds(7));
        IntStream.range(3, size).forEach(node -> assertKept(app, node));
    }

    @ParameterizedTest(name = "after {0} ms")
    @ValueSource(ints = {0, 300, 650, 900})
    void twoPairsOfCollectorsThatLeaveInARowClearNothing(int millis) {
        Instances app = new Instances(7, 1);
        Group group = new Group(null, "default", 0, 0, false, () -> 0);
        List<Integer> ranked = IntStream.range(0, 7)
                .boxed()
                .sorted(Comparator.comparingLong(node -> group.rank("n" + node)))
                .toList();
        ranked.forEach(node -> app.read(node, UNCHANGED));
        app.sim.run(ofMillis(millis));
        for (int rank = 0; rank < 4; rank++) {
            var _ = app.sim.cluster(ranked.get(rank)).leave();
            app.sim.run(ofMillis(rank % 2 * 1900L));
        }
        app.sim.run(ofSeconds(7));
        ranked.subList(4, 7).forEach(node -> assertKept(app, node));
    }

    @ParameterizedTest(name = "the caches open before the eviction: {0}")
    @ValueSource(booleans = {true, false})
    void lateJoinerClearsOnlyForEvictionsDuringItsLife(boolean opensFirst) {
        Instances app = new Instances(2, 1);
        leave(app, 1);
        app.change(0, 1);
        app.sim.run(ofSeconds(1)).isolate(1).restart(1);
        app.caches.set(1, app.builder(1).start());
        app.read(1, UNCHANGED);
        if (opensFirst) {
            app.change(0, 2);
        }
        app.sim.run(ofSeconds(6));
        app.change(0, 3);
        app.sim.await(app.sim.heal().cluster(1).join("n0"), ofSeconds(5));
        app.sim.run(ofSeconds(7));
        assertEquals(opensFirst, app.rows(1).getIfPresent(UNCHANGED) == null);
    }

    /** It no longer reports, so it hears of nobody. Its shutdown may take longer than the staleness bound. */
    @Test
    void instanceThatHasLeftTheGroupWarnsOfNothing() {
        Instances app = new Instances(5, 1);
        app.read(0, UNCHANGED);
        try (LogLines log = new LogLines()) {
            app.sim.await(app.sim.cluster(0).gracefulLeave().handOff(), ofSeconds(30));
            app.sim.run(ofSeconds(12));
            assertEquals("", log.toString());
        }
    }

    @Test
    void reportOfALeavingInstanceDoesNotHoldBackTheTimeOfTheOthers() {
        Instances app = new Instances(3, 1);
        Ticker clock = () -> app.sim.now().toNanos();
        Collector collector = new Collector(
                new Group(app.sim.cluster(0), "default", ofSeconds(5).toNanos(), 0, false, clock), 1);
        Position position = new Position(1, 0);
        long epoch = collector
                .onReport("n1", new Report(0, 0, 0, position, List.of(), List.of()))
                .epoch();
        Supplier<Report> report = () -> new Report(epoch, 0, clock.read(), position, List.of(), List.of());
        collector.onReport("n2", report.get());

        var _ = app.sim.cluster(2).leave();
        app.sim.run(ofMillis(1500));

        assertEquals(clock.read(), collector.onReport("n1", report.get()).punctualNanos());
    }

    private static void leave(Instances app, int node) {
        app.sim.await(app.sim.cluster(node).leave(), ofSeconds(30));
        app.sim.crash(node);
    }

    private static void assertKept(Instances app, int node) {
        for (ClearCause cause : ClearCause.values()) {
            assertEquals(0, app.caches.get(node).clears(cause), cause + " at n" + node);
        }
        assertNotNull(app.rows(node).getIfPresent(UNCHANGED));
    }
}
