package dev.hearsay.node.state;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.UnconfirmedWriteException;
import dev.hearsay.core.Config;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.LinkAccess;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes that wait for other members, in virtual time. */
class ConfirmedWritesTest implements OneSeed {
    /** Without pushes, a write that arrives at once has come with its confirmation. */
    private static final StateConfig NO_PUSH = StateConfig.DEFAULTS.with(config -> config.mode = StateConfig.Mode.PULL);

    /** Without periodic repairs and verdicts, a member that has missed some gossip keeps its outdated list. */
    private static final Config NO_REPAIR = Config.lan().toBuilder()
            .pushPullInterval(Duration.ZERO)
            .protocolPeriod(Duration.ofHours(1))
            .build();

    private SimulatedClusters pool;

    private SimulatedClustersBuilder members(int count) {
        return SimulatedClusters.of(count).seed(seed()).state(NO_PUSH).together();
    }

    private void start(SimulatedClustersBuilder builder) {
        pool = builder.start().run(ofSeconds(3));
    }

    private State at(int node) {
        return pool.cluster(node).state();
    }

    private static State.SharedMap<String> map(State state) {
        return state.map("m", Codec.TEXT);
    }

    private static Map<String, String> keys(int count) {
        return IntStream.range(0, count).boxed().collect(Collectors.toMap(i -> "k" + i, i -> "v"));
    }

    private <T> T await(CompletableFuture<T> future) {
        return pool.await(future, ofSeconds(60));
    }

    private void assertUnconfirmed(String reason, CompletableFuture<?> write) {
        Throwable cause =
                assertThrows(CompletionException.class, () -> await(write)).getCause();
        assertInstanceOf(UnconfirmedWriteException.class, cause);
        assertEquals("applied here, not confirmed: " + reason, cause.getMessage());
    }

    private void assertAllRead(Object expected, CompletableFuture<?> write, Function<State, Object> read) {
        await(write);
        pool.clusters().forEach(each -> assertEquals(expected, read.apply(each.state()), each.toString()));
    }

    @Test
    void hundredKillsOfABusyWriterLoseNoConfirmedWrite() {
        assertEquals(0, lostInKills(100, 1));
        assertTrue(lostInKills(3, 0) > 0, "the same kills lose unconfirmed writes");
    }

    private long lostInKills(int kills, int copies) {
        start(SimulatedClusters.of(3).seed(seed()).seeds(0, 1, 2));
        Random random = new Random(seed());
        List<String> completed = new ArrayList<>();
        for (int kill = 0; kill < kills; kill++) {
            int writer = random.nextInt(3);
            int limit = completed.size() + 1 + random.nextInt(40);
            Consumer<String> onCompleted = key -> {
                completed.add(key);
                if (completed.size() == limit) {
                    pool.powerOff(writer);
                }
            };
            for (int thread = 0; thread < 4; thread++) {
                writeOn(map(at(writer).confirmedBy(copies)), kill + "/" + thread + "/", 0, onCompleted);
            }
            pool.await(() -> completed.size() >= limit, ofSeconds(5));
            pool.restart(writer);
            pool.run(ofSeconds(5));
        }
        return completed.stream().filter(key -> map(at(0)).get(key) == null).count();
    }

    private static void writeOn(State.SharedMap<String> map, String prefix, int number, Consumer<String> onCompleted) {
        var _ = map.put(prefix + number, "v").thenRun(() -> {
            onCompleted.accept(prefix + number);
            if (number < 50) {
                writeOn(map, prefix, number + 1, onCompleted);
            }
        });
    }

    @Test
    void allMembersReadEveryKindOfWriteAtOnce() {
        start(members(5));
        State all = at(0).confirmedByAll();
        assertAllRead("v", map(all).put("k", "v"), state -> map(state).get("k"));
        assertAllRead(0, map(all).remove("k"), state -> map(state).size());
        assertAllRead(700, map(all).putAll(keys(700)), state -> map(state).size());
        assertAllRead(0, map(all).clear(), state -> map(state).size());

        Function<State, Object> elements = state -> state.set("s", Codec.TEXT).all();
        assertAllRead(List.of("e"), all.set("s", Codec.TEXT).add("e"), elements);
        assertAllRead(List.of(), all.set("s", Codec.TEXT).remove("e"), elements);

        assertAllRead(2L, all.counter("c").add(2), state -> state.counter("c").value());
        assertAllRead(0L, all.counter("c").clear(), state -> state.counter("c").value());

        Function<State, Object> values =
                state -> state.register("r", Codec.TEXT).values();
        assertAllRead(
                List.of("a"), at(1).confirmedByAll().register("r", Codec.TEXT).set("a"), values);
        await(at(0).confirmedBy(0).register("r", Codec.TEXT).set("unconfirmed"));
        assertAllRead(List.of("b"), all.register("r", Codec.TEXT).set("b"), values);
        assertAllRead(List.of(), all.register("r", Codec.TEXT).clear(), values);

        await(at(0).fact("unconfirmed", new byte[0]));
        assertAllRead(
                1, all.fact("f", new byte[0]), state -> state.liveFacts("f").size());
        assertAllRead(0, all.removeFact("f"), state -> state.liveFacts("f").size());
    }

    @Test
    void repeatedDeletionDeliversTheEarlierTombstone() {
        start(members(3));
        State.SharedMap<String> confirmed = map(at(0).confirmedByAll());
        await(confirmed.putAll(keys(2)));
        await(map(at(0).confirmedBy(0)).clear());
        assertAllRead(null, confirmed.remove("k0"), state -> map(state).get("k0"));
        assertAllRead(0, confirmed.clear(), state -> map(state).size());
    }

    @Test
    void noReadIsStaleUnderLossAndACutLink() {
        start(members(5));
        pool.loss(0.05).cutLink(0, 4);
        for (int i = 0; i < 200; i++) {
            assertAllRead(
                    "v" + i,
                    map(at(i % 5).confirmedByAll()).put("k", "v" + i),
                    state -> map(state).get("k"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"this release", "no tunnels", "bound names"})
    void cutOfAnOpenLinkDelaysNoWriteUntilTheLinkIsFoundDead(String kind) {
        start(LinkAccess.bindNames(
                LinkAccess.withoutTunnels(members(3), node -> kind.equals("no tunnels")),
                node -> kind.equals("bound names")));
        await(map(at(0).confirmedByAll()).put("k", "old"));
        pool.cutLink(0, 1);
        pool.await(map(at(0).confirmedByAll()).put("k", "new"), ofMillis(500));
        assertEquals("new", map(at(1)).get("k"));
    }

    @Test
    void allIncludesANewcomerOfWhichTheWriterHasNotHeard() {
        start(SimulatedClusters.of(3).seed(seed()).state(NO_PUSH));
        await(pool.cluster(0).join(List.of(pool.address(1))));
        pool.run(ofSeconds(5));
        await(map(at(0).confirmedByAll()).put("k", "old"));
        pool.isolate(0);
        var _ = pool.cluster(2).join(List.of(pool.address(1)));
        await(at(2).caughtUp());
        pool.heal();
        assertEquals("old", map(at(2)).get("k"));
        assertTrue(pool.cluster(0).member("n2").isEmpty());
        assertAllRead(
                "new",
                map(at(0).confirmedByAll()).put("k", "new"),
                state -> map(state).get("k"));
    }

    @Test
    void allFindsANewcomerWithoutAPeriodicRepair() {
        startWithANewcomerThatTheFirstMemberMisses(4);
        pool.await(map(at(0).confirmedByAll()).put("k", "v"), ofSeconds(1));
        assertEquals("v", map(at(3)).get("k"));
    }

    @Test
    void manyRepliesThatNameANewcomerCauseFewComparisons() {
        startWithANewcomerThatTheFirstMemberMisses(12);
        long before = comparisons();
        pool.await(map(at(0).confirmedByAll()).put("k", "v"), ofSeconds(1));
        assertEquals(before + 4, comparisons());
        await(map(at(0).confirmedByAll()).put("k", "w"));
        pool.run(ofSeconds(1));
        assertEquals(before + 4, comparisons());
    }

    private long comparisons() {
        return pool.simulation().node(0).core().counters().get(Counter.PUSH_PULLS);
    }

    private void startWithANewcomerThatTheFirstMemberMisses(int count) {
        start(SimulatedClusters.of(count).seed(seed()).state(NO_PUSH).config(NO_REPAIR));
        int newcomer = count - 1;
        for (int node = 1; node < newcomer; node++) {
            await(pool.cluster(node).join(List.of(pool.address(0))));
        }
        pool.run(ofSeconds(5)).isolate(0);
        await(pool.cluster(newcomer).join(List.of(pool.address(1))));
        pool.run(ofSeconds(20)).heal();
        assertTrue(pool.cluster(0).member(pool.name(newcomer)).isEmpty());
    }

    @Test
    void allNeedsNoPeriodicRepairIfTheWriterHasMissedALeave() {
        startWithALeaveMissedBy(0);
        pool.await(map(at(0).confirmedByAll()).put("k", "v"), ofSeconds(1));
    }

    @Test
    void allNeedsNoPeriodicRepairIfOthersHaveMissedALeave() {
        startWithALeaveMissedBy(1, 2, 3, 4, 5, 6);
        pool.await(map(at(0).confirmedByAll()).put("k", "v"), ofSeconds(1));
    }

    @Test
    void allNeedsNoPeriodicRepairIfAMemberBehindACutLinkHasMissedALeave() {
        startWithALeaveMissedBy(1);
        pool.cutLink(0, 1);
        pool.await(map(at(0).confirmedByAll()).put("k", "v"), ofSeconds(2));
    }

    private void startWithALeaveMissedBy(int... nodes) {
        start(members(9).config(NO_REPAIR));
        pool.isolate(nodes);
        await(pool.cluster(8).leave());
        if (nodes[0] != 0) {
            // The writer must know of the leave, but gossip can miss the few members that are in reach.
            await(pool.cluster(0).join(List.of(pool.address(8))));
        }
        pool.powerOff(8).run(ofSeconds(20)).heal();
        assertTrue(pool.cluster(nodes[0]).member("n8").orElseThrow().status().live());
    }

    private List<State> oneAndAllInEitherOrder() {
        return List.of(
                at(0).confirmedBy(1).confirmedByAll(), at(0).confirmedByAll().confirmedBy(1));
    }

    @Test
    void combinedViewReachesAllMembers() {
        start(members(5));
        for (State both : oneAndAllInEitherOrder()) {
            assertAllRead("v", map(both).put("k", "v"), state -> map(state).get("k"));
            assertAllRead(0, map(both).clear(), state -> map(state).size());
        }
    }

    @Test
    void combinedViewFailsOnAMemberThatIsCutOff() {
        start(members(3));
        pool.isolate(0).run(ofSeconds(15));
        for (State both : oneAndAllInEitherOrder()) {
            assertUnconfirmed(
                    "it needs 1 other member, and 0 are live",
                    both.set("s", Codec.TEXT).add("v"));
        }
    }

    @Test
    void combinedViewReachesALeavingMemberButNeedsAnotherCopy() {
        start(members(3));
        await(pool.cluster(1).gracefulLeave().handOff());
        assertAllRead(
                "v",
                map(at(0).confirmedBy(1).confirmedByAll()).put("k", "v"),
                state -> map(state).get("k"));
        assertUnconfirmed(
                "it needs 2 other members, and 2 are live (1 leaving)",
                map(at(0).confirmedBy(2).confirmedByAll()).put("k", "w"));
    }

    @Test
    void combinedViewKeepsTheTimeoutOfEitherCall() {
        start(members(3));
        pool.pause(1);
        Duration brief = ofMillis(200);
        for (State both : List.of(
                at(0).confirmedBy(1, brief).confirmedByAll(),
                at(0).confirmedByAll(brief).confirmedBy(1),
                at(0).confirmedBy(1).confirmedByAll(brief))) {
            assertUnconfirmed(
                    "it needs all live members (n1 does not answer)", map(both).put("k", "v"));
        }
    }

    @Test
    void laterNumberReplacesAnEarlierOneAndZeroWaitsForNobody() {
        start(members(2));
        await(map(at(0).confirmedBy(2).confirmedBy(1)).put("k", "v"));
        pool.pause(1);
        pool.await(map(at(0).confirmedByAll().confirmedBy(0)).put("k", "w"), ofMillis(5));
    }

    @Test
    void allIncludesAFlappingMemberUntilItsProcessIsGone() {
        start(members(4));
        for (int i = 0; i < 3; i++) {
            pool.pause(1).run(ofSeconds(10)).resume(1).run(ofSeconds(3));
        }
        assertTrue(pool.cluster(0).member("n1").orElseThrow().damped());
        State.SharedMap<String> confirmed = map(at(0).confirmedByAll());

        assertAllRead("v", confirmed.put("k", "v"), state -> map(state).get("k"));

        pool.crash(1).run(ofSeconds(15));
        await(confirmed.put("k", "w"));
    }

    @Test
    void copyGoesToAnotherZoneAndIntoItsStore() {
        start(members(4).durable().tags(node -> Map.of("zone", node == 2 ? "b" : "a")));
        await(map(at(0).confirmedBy(1)).put("k", "v"));
        assertNull(map(at(1)).get("k"));
        IntStream.range(0, 4).forEach(pool::crash);
        pool.restart(2);
        pool.run(ofSeconds(1));
        assertEquals("v", map(at(2)).get("k"));
    }

    @Test
    void hungMemberDelaysOnlyTheFirstWrite() {
        start(members(3));
        pool.pause(1);
        pool.await(map(at(0).confirmedBy(1)).put("k", "1"), ofMillis(350));
        pool.await(map(at(0).confirmedBy(1)).put("k", "2"), ofMillis(5));
        assertEquals("2", map(at(2)).get("k"));
    }

    @Test
    void allWaitsForAHungMemberUntilTheTimeoutOrItsFailure() {
        start(members(3));
        pool.pause(1);
        assertUnconfirmed(
                "it needs all live members (n1 does not answer)",
                map(at(0).confirmedByAll(ofMillis(400))).put("k", "1"));
        await(map(at(0).confirmedByAll()).put("k", "2"));
        assertFalse(pool.cluster(0).member("n1").orElseThrow().status().live());
    }

    @Test
    void tooFewMembersFailAWriteThatIsAppliedAsAWhole() {
        start(members(2));
        assertUnconfirmed(
                "it needs 2 other members, and 1 is live",
                map(at(0).confirmedBy(2)).putAll(keys(700)));
        assertEquals(700, map(at(0)).size());
        assertEquals("1", at(0).stats().get("confirm_failures"));
    }

    @Test
    void fullMemberIsPassedOverButFailsAll() {
        // Such a limit leaves no room for writes in flight.
        start(members(3).state(NO_PUSH.with(config -> config.maxEntries = 9)));
        await(map(at(1).confirmedBy(0)).putAll(keys(9)));
        await(map(at(0).confirmedBy(1)).put("a", "v"));
        assertEquals("v", map(at(2)).get("a"));
        assertUnconfirmed(
                "it needs all live members (n1 has a full state or a failing store)",
                map(at(0).confirmedByAll()).put("b", "v"));
    }

    @Test
    void fullMemberTakesTheNewValueOfARegister() {
        start(members(2).state(NO_PUSH.with(config -> config.maxEntries = 100)));
        await(at(1).confirmedByAll().register("r", Codec.TEXT).set("old"));
        await(map(at(1).confirmedBy(0)).putAll(keys(99)));

        await(at(0).confirmedBy(0).register("r", Codec.TEXT).set("new"));
        pool.run(ofSeconds(30));

        assertEquals(List.of("new"), at(1).register("r", Codec.TEXT).values());
    }

    @ParameterizedTest
    @CsvSource({"0, 600", "1, 600", "0, 60000", "1, 60000"})
    void memberWithoutRoomForARegistersNewValueKeepsTheOldOne(int copies, int length) {
        start(members(2)
                .stateOf(node -> StateConfig.DEFAULTS.with(config -> config.maxBytes = node == 0 ? 1 << 20 : 5000)));
        await(at(1).confirmedByAll().register("r", Codec.TEXT).set("old"));
        await(map(at(1).confirmedBy(0)).putAll(keys(22)));

        var _ = at(0).confirmedBy(copies).register("r", Codec.TEXT).set("n".repeat(length));
        pool.run(ofSeconds(30));
        assertEquals(List.of("old"), at(1).register("r", Codec.TEXT).values());

        await(at(0).register("r", Codec.TEXT).set("new"));
        pool.run(ofSeconds(30));
        assertEquals(List.of("new"), at(1).register("r", Codec.TEXT).values());
    }

    @Test
    void memberThatHasHandedOffItsStateIsNoCopy() {
        start(members(3));
        await(pool.cluster(1).gracefulLeave().handOff());
        await(map(at(0).confirmedBy(1)).put("k", "v"));
        assertEquals("v", map(at(2)).get("k"));
        await(map(at(0).confirmedByAll()).put("k", "w"));
    }

    @Test
    void leaveWaitsForAConfirmation() {
        start(members(3));
        pool.pause(1);
        var write = map(at(0).confirmedBy(2)).put("k", "v");
        pool.after(ofSeconds(1), () -> pool.resume(1));
        await(pool.cluster(0).leave());
        pool.cluster(0).close();
        await(write);
    }

    @Test
    void memberThatIsStillJoiningDoesNotConfirmAlone() {
        pool = SimulatedClusters.of(2).seed(seed()).seeds(0).start().pause(0);
        var write = map(at(1).confirmedByAll(ofSeconds(1))).put("k", "v");
        pool.run(ofSeconds(5));
        assertFalse(write.isDone());
        pool.resume(0);
        await(write);
        await(pool.cluster(0).ready());
        assertEquals("v", map(at(0)).get("k"));
    }

    @Test
    void burstOfWritesSharesFewRequests() {
        start(members(2));
        State.SharedMap<String> map = map(at(0).confirmedBy(1));
        await(CompletableFuture.allOf(
                IntStream.range(0, 5000).mapToObj(i -> map.put("k" + i, "v")).toArray(CompletableFuture<?>[]::new)));
        assertEquals(5000, map(at(1)).size());
        assertTrue(Long.parseLong(pool.cluster(0).stats().get("hearsay.requests_out")) < 50);
    }

    @Test
    void wrongArgumentsThrowAtOnce() {
        start(members(1));
        assertThrows(IllegalArgumentException.class, () -> at(0).confirmedBy(-1));
        assertThrows(IllegalArgumentException.class, () -> at(0).confirmedByAll(Duration.ZERO));
    }

    @Test
    void confirmedRemovalCoversAValueThatHasNotArrived() {
        Duration minute = Duration.ofMinutes(1);
        SimulatedClusters three = SimulatedClusters.of(3).seed(seed()).start().joinAll(minute);
        three.isolate(2)
                .await(
                        three.cluster(0)
                                .state()
                                .confirmedBy(1)
                                .map("m", Codec.TEXT)
                                .put("k", "v"),
                        minute);
        three.run(Duration.ofMillis(5)).heal();

        boolean wasHere = three.await(
                three.cluster(2).state().confirmedByAll().map("m", Codec.TEXT).remove("k"), minute);

        assertFalse(wasHere);
        three.clusters()
                .forEach(each ->
                        assertEquals(0, each.state().map("m", Codec.TEXT).size()));
    }
}
