package dev.hearsay.node.state;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.HearsayFailure;
import dev.hearsay.api.State;
import dev.hearsay.api.StateBackup.Existing;
import dev.hearsay.node.state.backup.BackupNotNow;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member that knows that it is cut off refuses the writes that would fail, and then replace the others'. The first member writes. */
@Tag("slow")
class CutOffWritesTest implements OneSeed {
    private SimulatedClusters pool;

    private void start(int members) {
        pool = SimulatedClusters.of(members).seed(seed()).together().start().run(ofSeconds(3));
        map(at(0)).put("ann", "tea").join();
        pool.run(ofSeconds(1));
    }

    private State at(int node) {
        return pool.cluster(node).state();
    }

    private static State.SharedMap<String> map(State state) {
        return state.map("carts", Codec.TEXT);
    }

    private HearsayFailure failure(CompletableFuture<?> write, Duration within) {
        return assertInstanceOf(
                HearsayFailure.class,
                assertThrows(CompletionException.class, () -> pool.await(write, within))
                        .getCause());
    }

    private void assertRefused(CompletableFuture<?> write) {
        HearsayFailure refusal = failure(write, ofMillis(1));
        assertFalse(refusal.mayHaveTakenEffect());
        assertTrue(refusal.retryMayHelp());
    }

    /** After 11 s the others are suspects at most, and after a minute they have failed. */
    @ParameterizedTest
    @CsvSource({"3, 11", "3, 60", "12, 11", "12, 60"})
    void cutOffMemberReplacesNothingThatTheOthersHaveCompleted(int members, int seconds) {
        start(members);
        pool.isolate(0).run(ofSeconds(seconds));
        map(at(1)).put("ann", "tea,milk").join();

        for (State view : List.of(at(0), at(0).confirmedBy(1), at(0).confirmedByAll())) {
            assertRefused(map(view).put("ann", "tea,soap"));
            assertRefused(map(view).putAll(Map.of("ann", "tea,soap")));
            assertRefused(map(view).remove("ann"));
            assertRefused(map(view).clear());
        }

        assertEquals("tea", map(at(0)).get("ann"));
        pool.heal().run(ofMinutes(1));
        pool.clusters()
                .forEach(each -> assertEquals("tea,milk", map(each.state()).get("ann")));
        map(at(0)).put("ann", "tea,milk,soap").join();
    }

    private byte[] export() throws IOException {
        var out = new ByteArrayOutputStream();
        at(0).backup().exportTo(out);
        return out.toByteArray();
    }

    private static CompletableFuture<?> restore(State state, byte[] backup) throws IOException {
        return state.backup().importFrom(new ByteArrayInputStream(backup), Existing.OVERWRITE);
    }

    @ParameterizedTest
    @CsvSource({"11", "60"})
    void importIsRefusedUnlessItNeedsNoConfirmation(int seconds) throws IOException {
        start(3);
        byte[] backup = export();
        map(at(0)).put("ann", "soap").join();
        pool.isolate(0).run(ofSeconds(seconds));
        map(at(1)).put("ann", "milk").join();

        assertRefused(restore(at(0), backup));
        pool.heal().run(ofMinutes(1));
        assertEquals("milk", map(at(0)).get("ann"));

        pool.isolate(0).run(ofSeconds(seconds));
        pool.await(restore(at(0).confirmedBy(0), backup), ofSeconds(1));
        assertEquals("tea", map(at(0)).get("ann"));
    }

    @ParameterizedTest
    @CsvSource({"left, true", "crashed, true", "one silent, false", "cut off, false", "never met, false"})
    void loneMemberExportsOnlyIfItHasSeenAllOthersEnd(String others, boolean exports) throws IOException {
        pool = SimulatedClusters.of(3).seed(seed()).seeds(0, 1, 2).start().run(ofSeconds(10));
        map(at(0)).put("ann", "tea").join();
        switch (others) {
            case "left" ->
                IntStream.of(1, 2).forEach(i -> pool.cluster(i).shutdown().join());
            case "crashed" -> pool.crash(1).crash(2);
            case "one silent" -> pool.crash(1).powerOff(2);
            case "cut off" -> pool.isolate(0);
            default -> pool.crash(0).crash(1).crash(2).restart(0);
        }
        pool.run(ofMinutes(5));

        if (exports) {
            pool.await(restore(at(0), export()), ofSeconds(1));
        } else {
            assertThrows(BackupNotNow.class, this::export);
        }
    }

    @Test
    void typesThatMergeAndTheOptOutAreStillApplied() {
        start(3);
        pool.isolate(0).run(ofMinutes(1));

        pool.await(map(at(0).confirmedBy(0)).put("bob", "soap"), ofMillis(1));
        Stream.of(
                        at(0).set("tags", Codec.TEXT).add("new"),
                        at(0).counter("visits").add(1),
                        at(0).register("owner", Codec.TEXT).set("ann"))
                .forEach(write -> assertTrue(failure(write, ofSeconds(11)).mayHaveTakenEffect()));

        pool.heal().run(ofMinutes(1));
        assertEquals("soap", map(at(1)).get("bob"));
        assertTrue(at(1).set("tags", Codec.TEXT).contains("new"));
        assertEquals(1, at(1).counter("visits").value());
        assertEquals(List.of("ann"), at(1).register("owner", Codec.TEXT).values());
    }

    /** The survivor writes for the first time after that many seconds, and then ten times a second. */
    @ParameterizedTest
    @CsvSource({"2, 1, 0", "2, 0, 0", "3, 0, 0", "3, 1, 0", "3, 1, 30", "5, 0, 0", "20, 0, 10", "20, 0, 120"})
    void survivorIsNeverRefusedUnlessTwoOthersMayRun(int members, int silent, int idleSeconds) {
        start(members);
        IntStream.rangeClosed(1, silent).forEach(pool::powerOff);
        IntStream.range(silent + 1, members).forEach(pool::crash);
        pool.run(ofSeconds(idleSeconds));

        for (int i = 0; i < 300; i++) {
            var _ = map(at(0)).put("ann", "v" + i);
            pool.run(ofMillis(100));
            assertEquals("v" + i, map(at(0)).get("ann"));
        }
        pool.run(ofMinutes(1)).await(map(at(0)).put("ann", "last"), ofSeconds(1));
    }

    @Test
    void halfOfAPairRefusesOnlyAWriteThatDemandsACopy() {
        start(2);
        pool.isolate(0).run(ofMinutes(1));
        assertRefused(map(at(0).confirmedBy(1)).put("ann", "soap"));
        map(at(0)).put("ann", "milk").join();
    }
}
