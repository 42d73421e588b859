package dev.hearsay.node.state;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Named.named;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A member whose disk hangs, or that is slow, harms only itself. The first member writes, and asks the second first. */
@Tag("slow")
class SickMemberTest implements OneSeed {
    private SimulatedClusters pool;

    private void start(int members) {
        pool = SimulatedClusters.of(members).seed(seed()).durable().together().start();
        pool.run(ofSeconds(3));
        map(0).put("k", "v").join();
        pool.run(ofSeconds(3));
    }

    private State.SharedMap<String> map(int node) {
        return pool.cluster(node).state().map("m", Codec.TEXT);
    }

    private boolean has(int node, String condition) {
        return pool.cluster(node).conditions().current().stream()
                .anyMatch(each -> each.name().equals(condition));
    }

    /** The next save takes that long, and later ones no time. */
    private void hang(int node, Duration time) {
        pool.delaySaves(node, time).after(ofSeconds(2), () -> pool.delaySaves(node, Duration.ZERO));
    }

    private void assertUnsaved(CompletableFuture<?> write, Duration within) {
        assertInstanceOf(
                IOException.class,
                assertThrows(CompletionException.class, () -> pool.await(write, within))
                        .getCause());
    }

    @Test
    void partnerOfAHungDiskWritesOnWithOneCopy() {
        start(2);
        hang(1, ofMinutes(1));

        pool.await(map(0).put("first", "v"), ofSeconds(9));
        pool.await(map(0).put("second", "v"), ofMillis(5));
        assertTrue(has(1, "store_failing"));
        assertTrue(has(0, "copies_refused"));

        pool.run(ofMinutes(1));
        assertFalse(has(1, "store_failing"));
        assertTrue(pool.hasSaved(1, "m", "second"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void writesAtAHungDiskFailUntilItAnswers(int members) {
        start(members);
        hang(0, ofMinutes(1));

        assertUnsaved(map(0).put("first", "v"), ofSeconds(9));
        assertUnsaved(map(0).put("second", "v"), ofMillis(5));
        assertUnsaved(map(0).remove("k"), ofMillis(5));
        assertTrue(has(0, "store_failing"));

        pool.run(ofMinutes(1)).await(map(0).put("third", "v"), ofMillis(5));
        assertFalse(has(0, "store_failing"));
    }

    @Test
    void memberThatOnlyReceivesWritesReportsItsHungDisk() {
        start(3);
        hang(2, ofMinutes(1));
        map(0).put("k", "w").join();
        pool.await(() -> has(2, "store_failing"), ofSeconds(10));
    }

    @Test
    void pauseOfTheProcessIsNoHungDisk() {
        start(1);
        pool.delaySaves(0, ofSeconds(33));
        CompletableFuture<Void> write = map(0).put("k", "w");
        pool.run(ofSeconds(2)).pause(0).run(ofSeconds(30)).resume(0).await(write, ofSeconds(5));
    }

    @Test
    void largeBatchOnASlowDiskIsNoHungDisk() {
        start(1);
        pool.delaySaves(0, ofSeconds(5));
        for (int i = 0; i < 400; i++, pool.run(ofMillis(10))) {
            var _ = map(0).put("k" + i, "x".repeat(60_000));
        }
        pool.delaySaves(0, ofSeconds(10));
        pool.await(map(0).put("last", "v"), ofSeconds(12));
    }

    private static Arguments fault(String name, Consumer<SimulatedClusters> fault) {
        return arguments(named(name, fault));
    }

    static Stream<Arguments> sicknesses() {
        return Stream.of(
                fault("a slow disk", pool -> pool.delaySaves(1, ofMillis(500))),
                fault("a disk that is a little slow", pool -> pool.delaySaves(1, ofMillis(270))),
                fault("a hung disk", pool -> pool.delaySaves(1, ofMinutes(5))),
                fault("15 % loss", pool -> pool.simulation().degrade(1, 0.15, 0.15)),
                fault("30 % loss", pool -> pool.simulation().degrade(1, 0.3, 0.3)));
    }

    @ParameterizedTest
    @MethodSource("sicknesses")
    void sickMemberDoesNotTeachAWriterToWait(Consumer<SimulatedClusters> fault) {
        start(8);
        fault.accept(pool);
        State.SharedMap<String> forAll =
                pool.cluster(0).state().confirmedByAll().map("m", Codec.TEXT);
        List<Long> millis = new ArrayList<>();
        for (int i = 0; i < 400; i++, pool.run(ofMillis(50))) {
            Duration began = pool.now();
            var _ = map(0).put("k" + i % 50, "v" + i)
                    .thenRun(() -> millis.add(pool.now().minus(began).toMillis()));
            if (i % 20 == 0) {
                // Such a write has to wait for the sick member, and must not teach that either.
                var _ = forAll.put("flag", "v" + i);
            }
        }
        pool.run(ofSeconds(1));

        Collections.sort(millis);
        assertEquals(400, millis.size());
        assertTrue(millis.get(200) < 10, () -> "the median write takes " + millis.get(200) + " ms");
        assertTrue(millis.getLast() < 350, () -> "the slowest write takes " + millis.getLast() + " ms");
    }

    /** Otherwise each write would add to the load of more and more members. */
    @Test
    void writerAsksFewMembersIfAllAreSlow() {
        StateConfig noGossip = StateConfig.DEFAULTS.with(config -> {
            config.mode = StateConfig.Mode.PULL;
            config.exchangeNanos = ofMinutes(60).toNanos();
        });
        pool = SimulatedClusters.of(12)
                .seed(seed())
                .state(noGossip)
                .durable()
                .together()
                .start();
        IntStream.range(1, 12).forEach(node -> pool.delaySaves(node, ofSeconds(1)));
        for (int i = 0; i < 100; i++, pool.run(ofMillis(200))) {
            var _ = map(0).put("k" + i, "v");
        }
        pool.run(ofSeconds(5));
        int copies = IntStream.range(1, 12).map(node -> map(node).size()).sum();
        assertTrue(copies < 200, () -> copies + " copies of 100 writes");
    }
}
