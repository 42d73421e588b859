package dev.hearsay.node.state;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.internal.DeferredJoin;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A tombstone lives only as long as something that it hides. Three members have state files, and all times are the defaults. */
@Tag("slow")
class ShortLivedKeysTest implements OneSeed {
    /** The limit of entries is a thousand times this, so 1,000 runs the test of fresh keys at the default limits. */
    private static final int KEYS_PER_SECOND = Integer.getInteger("hearsay.keysPerSecond", 2);

    private static final int DEPLOYS = Integer.getInteger("hearsay.deploys", 3);
    private static final Duration BETWEEN_DEPLOYS = ofMinutes(Integer.getInteger("hearsay.minutesPerDeploy", 8));
    private static final Duration LIFETIME = ofMinutes(1);

    private final List<Integer> running = new ArrayList<>(List.of(0, 1, 2));
    private SimulatedClusters pool;
    private int tokens;

    @Test
    void freshKeysReachASteadyStateThroughDeploys() {
        start(1000 * KEYS_PER_SECOND);
        writeTokens(BETWEEN_DEPLOYS);

        for (int deploy = 0; deploy < DEPLOYS; deploy++) {
            long most = 0;
            for (int node = 0; node < 3; node++) {
                running.remove(/* element */ (Integer) node);
                CompletableFuture<?> stopped = pool.terminate(node);
                while (!stopped.isDone()) {
                    writeTokens(ofSeconds(1));
                }
                CompletableFuture<?> ready = pool.restart(node).ready();
                while (!ready.isDone()) {
                    writeTokens(ofSeconds(1));
                }
                running.add(node);
                most = Math.max(most, writeTokens(ofSeconds(15)));
            }
            most = Math.max(most, writeTokens(BETWEEN_DEPLOYS));

            System.out.println(
                    "at " + pool.now() + ": " + entries() + " entries, at most " + most + ", " + tokens + " keys");
            assertTrue(most <= 220L * KEYS_PER_SECOND, most + " entries are more than those of three minutes");
            running.forEach(node -> assertEquals(0, figure(node, "refused_full")));
            running.forEach(node -> assertEquals("v", map(node).get("token" + (tokens - 1))));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"renewed", "shortened", "removed"})
    void keysThatChangeBeforeTheyExpireLeaveFewTombstones(String change) {
        start(1000);
        for (int second = 0; second < 1500; second++) {
            await(map(0).put("k" + second, "v", LIFETIME));
            pool.run(ofSeconds(1));
            switch (change) {
                case "renewed" -> await(map(1).put("k" + second, "w", LIFETIME));
                case "shortened" -> await(map(1).put("k" + second, "w", ofSeconds(1)));
                default -> await(map(1).remove("k" + second));
            }
        }
        pool.run(ofMinutes(4));

        entries().forEach(count -> assertTrue(count <= 100, count + " entries are more than a tenth of the limit"));
    }

    @Test
    void everyTypeExpiresWithoutATombstone() {
        start(1000);
        State state = pool.cluster(0).state();
        await(state.map("m", Codec.TEXT).put("k", "v", LIFETIME));
        await(state.set("s", Codec.TEXT).add("e", LIFETIME));
        await(state.counter("c").add(1, LIFETIME));
        await(state.register("r", Codec.TEXT).set("v", LIFETIME));

        pool.run(ofMinutes(4));

        assertEquals(List.of(0L, 0L, 0L), entries());
    }

    @Test
    void oldStateFileBringsNoExpiredKeysToTheOthers() {
        start(1000);
        writeTokens(LIFETIME);
        var copy = pool.copyStore(2);

        pool.run(ofMinutes(10)).crash(2).restoreStore(2, copy).restart(2);
        pool.run(ofSeconds(20));

        assertEquals(List.of(0L, 0L, 0L), entries());
    }

    @Test
    void valueStaysHiddenByAShorterLivedOneWhoseWriterNeverSawIt() {
        hideAnUnseenValue(false);
    }

    @Test
    void unseenValueStaysHiddenInAStateThatNeedsRoom() {
        hideAnUnseenValue(true);
    }

    /** The member that sees both versions loses its disk, and the writer restarts. An old state file then returns. */
    @Test
    void valueStaysHiddenFromAMemberThatWasCutOffWithIt() {
        start(100);
        takeRoom(true);
        pool.isolate(0);
        await(map(1).put("k", "for good"));
        pool.run(ofSeconds(5));
        await(map(0).put("k", "for a while", ofMinutes(20)));

        pool.heal().isolate(2).run(ofMinutes(2));
        // Tombstones would otherwise wait for the silent member.
        await(pool.cluster(0).forceLeave("n2", true));
        pool.run(ofHours(2)).heal();
        await(pool.cluster(2).join("n0"));
        pool.run(ofMinutes(2));

        running.forEach(node -> assertNull(map(node).get("k")));
    }

    private void hideAnUnseenValue(boolean needsRoom) {
        start(100);
        takeRoom(needsRoom);
        pool.isolate(0);
        await(map(1).put("k", "for good"));
        pool.run(ofSeconds(5));
        var copy = pool.copyStore(2);
        pool.crash(2);
        await(map(0).put("k", "for a while", ofMinutes(20)));
        List<Object> heard = new ArrayList<>();
        map(0).watch((key, value) -> heard.add(key));
        pool.run(ofSeconds(1));
        heard.clear();

        pool.heal().run(ofMinutes(2));
        assertEquals("for a while", map(1).get("k"));
        assertEquals(List.of(), heard);
        pool.crash(1).restartElsewhere(1);
        pool.run(ofMinutes(1)).crash(0).restart(0);
        pool.run(ofHours(2)).restoreStore(2, copy).restart(2);
        pool.run(ofMinutes(2));

        running.forEach(node -> assertNull(map(node).get("k")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void valueThatExpiresDuringASplitHidesTheOtherSidesEarlierOne(boolean needsRoom) {
        start(100);
        takeRoom(needsRoom);
        pool.isolate(0);
        await(map(1).put("k", "for good"));
        pool.run(ofSeconds(1));
        await(map(0).put("k", "for a while", ofSeconds(1)));

        pool.run(ofMinutes(20)).heal().run(ofMinutes(2));

        running.forEach(node -> assertNull(map(node).get("k")));
    }

    @Test
    void silentMemberCostsShortLivedKeysAtMostATenthOfTheState() {
        start(1000);
        pool.powerOff(2);
        for (int i = 0; i < 500; i++) {
            await(map(0).put("token" + i, "v", ofSeconds(1)));
        }

        pool.run(ofMinutes(10));

        assertEquals(figure(0, "entries"), figure(1, "entries"));
        assertEquals(101, figure(0, "entries"));
    }

    @Test
    void shorterLivedValueHidesItsPredecessorUntilThatExpires() {
        start(100);
        takeRoom(true);
        await(map(0).put("k", "long", ofHours(2)));
        pool.run(ofSeconds(5)).crash(2);
        await(map(0).put("k", "short", ofSeconds(1)));

        pool.run(ofMinutes(110)).restart(2);
        pool.run(ofMinutes(1));
        running.forEach(node -> assertNull(map(node).get("k")));

        pool.run(ofMinutes(15));
        assertEquals(List.of(10L, 10L, 10L), entries());
    }

    @Test
    void removalHidesARenewalByAMemberThatWasCutOff() {
        start(100);
        takeRoom(true);
        await(map(0).put("session", "v", ofMinutes(30)));
        pool.run(ofMinutes(25)).isolate(2);
        await(map(2).put("session", "v", ofMinutes(30)));
        pool.run(ofSeconds(1));
        await(map(0).remove("session"));

        pool.run(ofMinutes(20)).heal().run(ofMinutes(2));

        running.forEach(node -> assertNull(map(node).get("session")));
    }

    @Test
    void removedValueStaysRemovedWhenClocksAreSetBack() {
        start(1000);
        await(map(0).put("token", "v", ofMinutes(10)));
        pool.run(ofSeconds(5)).crash(2);
        await(map(0).remove("token"));
        pool.run(ofMinutes(20));

        running.forEach(node -> pool.setClock(node, ofMinutes(-20)));
        pool.restart(2);
        pool.run(ofMinutes(2));

        running.forEach(node -> assertNull(map(node).get("token")));
    }

    @Test
    void newcomerThatIsAheadTakesNoOtherMembersWordForItsTime() {
        start(1000);
        await(map(0).put("session", "v", ofHours(3)));
        pool.run(ofMinutes(70))
                .crash(0)
                .crash(2)
                .setClock(0, Duration.ofDays(1))
                .restart(0);

        pool.run(ofMinutes(5)).setClock(0, Duration.ZERO).crash(1).run(ofMinutes(2));
        // Its seed is down, so it never becomes ready.
        pool.crash(0).restart(0).feature(DeferredJoin.class).allowEarlyReads();

        assertEquals(Map.of("session", "v"), map(0).all());
    }

    private void start(int maxEntries) {
        pool = SimulatedClusters.of(3)
                .durable()
                .state(StateConfig.DEFAULTS.with(limits -> limits.maxEntries = maxEntries))
                .seed(seed())
                .seeds(0, 1)
                .start()
                .run(ofSeconds(20));
    }

    /** Fills a tenth of a state of 100 entries. */
    private void takeRoom(boolean wanted) {
        for (int i = 0; wanted && i < 10; i++) {
            await(map(0).put("other" + i, "v"));
        }
        pool.run(ofSeconds(1));
    }

    /** Writes at all running members in turn, and returns the most entries that any of them has had. */
    private long writeTokens(Duration time) {
        int steps = KEYS_PER_SECOND % 10 == 0 ? 10 : 1;
        long most = 0;
        for (long second = 0; second < time.toSeconds(); second++) {
            List<CompletableFuture<?>> writes = new ArrayList<>();
            for (int step = 0; step < steps; step++) {
                for (int i = 0; i < KEYS_PER_SECOND / steps; i++) {
                    writes.add(map(running.get(tokens % running.size())).put("token" + tokens++, "v", LIFETIME));
                }
                pool.run(ofSeconds(1).dividedBy(steps));
            }
            await(CompletableFuture.allOf(writes.toArray(CompletableFuture[]::new)));
            most = Math.max(most, entries().stream().max(Long::compare).orElseThrow());
        }
        return most;
    }

    private List<Long> entries() {
        return running.stream().map(node -> figure(node, "entries")).toList();
    }

    private State.SharedMap<String> map(int node) {
        return pool.cluster(node).state().confirmedBy(0).map("m", Codec.TEXT);
    }

    private long figure(int node, String name) {
        return Long.parseLong(pool.cluster(node).state().stats().get(name));
    }

    private void await(CompletableFuture<?> future) {
        pool.await(future, ofMinutes(1));
    }
}
