package dev.hearsay.node.state;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Named.named;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.UnconfirmedWriteException;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.node.feature.NodeLifecycle;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.Simulation;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With default settings, a write completes when another member has it. The first member writes. */
class SecondCopyTest implements OneSeed {
    /** Nothing spreads by itself, so a copy has come with its confirmation. */
    private static final StateConfig NO_GOSSIP = StateConfig.DEFAULTS.with(config -> {
        config.mode = StateConfig.Mode.PULL;
        config.exchangeNanos = ofMinutes(1).toNanos();
    });

    private SimulatedClusters pool;

    private SimulatedClustersBuilder members(int count) {
        return SimulatedClusters.of(count).seed(seed()).together();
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

    private static Map<String, String> values(int count, int bytes) {
        Map<String, String> values = new LinkedHashMap<>();
        IntStream.range(0, count).forEach(i -> values.put("k" + i, "x".repeat(bytes)));
        return values;
    }

    private UnconfirmedWriteException failure(CompletableFuture<?> write) {
        return assertInstanceOf(
                UnconfirmedWriteException.class,
                assertThrows(CompletionException.class, () -> pool.await(write, ofMinutes(1)))
                        .getCause());
    }

    private boolean reportsRefusal() {
        return pool.cluster(0).conditions().current().stream()
                .anyMatch(each -> each.name().equals("copies_refused"));
    }

    private static Arguments loss(String name, int members, Consumer<SimulatedClusters> fault, boolean completes) {
        return arguments(named(name, fault), members, completes);
    }

    private static SimulatedClusters leave(SimulatedClusters pool) {
        pool.terminate(1).join();
        return pool;
    }

    static Stream<Arguments> lossesOfAllOthers() {
        return Stream.of(
                loss("there is no other", 1, pool -> {}, true),
                loss(
                        "both have left",
                        3,
                        pool -> List.of(1, 2)
                                .forEach(node -> pool.terminate(node).join()),
                        true),
                loss("both are killed", 3, pool -> pool.crash(1).crash(2), true),
                loss(
                        "one is killed, and one is silent",
                        3,
                        pool -> pool.crash(1).powerOff(2).run(ofMinutes(1)),
                        true),
                loss("one is silent, and the other leaves", 3, pool -> leave(pool.powerOff(2)), true),
                loss(
                        "one leaves, and the other is silent",
                        3,
                        pool -> leave(pool).powerOff(2),
                        true),
                loss("the partner is killed", 2, pool -> pool.crash(1), true),
                loss("the partner is silent", 2, pool -> pool.powerOff(1), true),
                loss("the pair is split", 2, pool -> pool.isolate(0), true),
                loss("both are silent", 3, pool -> pool.powerOff(1).powerOff(2), false),
                loss(
                        "they fall silent in turn",
                        3,
                        pool -> pool.powerOff(1).run(ofMinutes(5)).powerOff(2),
                        false),
                loss("the writer is cut off", 5, pool -> pool.isolate(0), false));
    }

    @ParameterizedTest
    @MethodSource("lossesOfAllOthers")
    void writeCompletesAloneOnlyIfNoCopyCanBeExpected(
            Consumer<SimulatedClusters> fault, int members, boolean completes) {
        start(members(members));
        fault.accept(pool);
        for (State view : List.of(at(0), at(0).confirmedByAll(), at(0))) {
            if (completes) {
                pool.await(map(view).put("k", "v"), ofSeconds(30));
            } else {
                assertTrue(failure(view.set("s", Codec.TEXT).add("v")).mayHaveTakenEffect());
            }
        }
        assertFalse(reportsRefusal());
    }

    @Test
    void memberThatWasJustCutOffAppliesAWriteFailsItAfterTenSecondsAndSpreadsItLater() {
        start(members(3));
        pool.isolate(0);
        Duration began = pool.now();
        CompletableFuture<Void> write = map(at(0)).put("k0", "v");
        CompletableFuture<Void> load = map(at(0)).putAll(values(100, 60_000));

        assertFalse(failure(write).retryMayHelp());
        assertEquals(10, pool.now().minus(began).toSeconds());
        assertTrue(failure(load).mayHaveTakenEffect());
        assertEquals(100, map(at(0)).size());
        pool.heal().await(() -> map(at(1)).size() == 100, ofMinutes(1));
    }

    @Test
    void writeCompletesIfTheCutEndsInTime() {
        start(members(3));
        pool.isolate(0);
        CompletableFuture<Void> write = map(at(0)).put("k", "v");
        pool.run(ofSeconds(3));
        assertFalse(write.isDone());
        pool.heal().await(write, ofSeconds(7));
    }

    /** After such a cut, TCP's next retry is due beyond the tenth second. The seeds vary the phases of the links' timers. */
    @Seeded(24)
    @ParameterizedTest
    @CsvSource({"3, 7", "3, 8", "5, 8", "5, 9"})
    void writeCompletesAfterACutThatHasStalledItsLinks(int members, int cutSeconds, RandomSeeds seeds) {
        for (long seed : seeds) {
            start(members(members).seed(seed).network(Network.fixed(ofMillis(50))));
            pool.await(map(at(0).confirmedByAll()).put("k", "before"), ofSeconds(5));
            pool.run(ofMillis(seed % 12 * 400)).isolate(0).after(ofSeconds(cutSeconds), pool::heal);

            pool.await(map(at(0)).put("k", "v"), ofSeconds(14));
        }
    }

    /** The writer refutes its accusations during the cut, and none afterwards. */
    @Seeded(12)
    @ParameterizedTest
    @CsvSource({"3, 7", "3, 9", "5, 8"})
    void writeCompletesAfterACutOfTheWritersOwnPackets(int members, int cutSeconds, RandomSeeds seeds) {
        for (long seed : seeds) {
            pool = SimulatedClusters.of(members).seed(seed).start().joinAll(ofMinutes(1));
            pool.run(ofMillis(10_000 + seed * 137 % 2000));
            muteWriter();
            pool.after(ofSeconds(cutSeconds), pool::heal);

            pool.await(map(at(0)).put("k", "v"), ofSeconds(15));
        }
    }

    @ParameterizedTest
    @CsvSource({"2, 11", "3, 11", "3, 60", "5, 25"})
    void writeOutlastsAPauseOfItsWriter(int members, int pauseSeconds) {
        start(members(members).network(Network.fixed(ofMillis(1))));
        CompletableFuture<Void> write = map(at(0)).put("k", "v");
        pool.run(Duration.ofNanos(100_000)).pause(0).run(ofSeconds(pauseSeconds));
        assertFalse(write.isDone());

        pool.resume(0).await(write, ofSeconds(5));
    }

    private void muteWriter() {
        Simulation network = pool.simulation();
        network.cut(
                List.of(network.node(0)),
                IntStream.range(1, pool.size()).mapToObj(network::node).toList());
    }

    @ParameterizedTest
    @CsvSource({"false, 20", "true, 30"})
    void writerThatHearsOthersButCannotReachThemFailsInTheEnd(boolean forAll, int seconds) {
        start(members(3));
        muteWriter();
        Duration began = pool.now();

        assertTrue(failure(map(forAll ? at(0).confirmedByAll() : at(0)).put("k", "v"))
                .mayHaveTakenEffect());
        assertTrue(counted(0, Counter.REFUTATIONS) > 0);
        assertEquals(seconds, pool.now().minus(began).toSeconds());
    }

    @Test
    void forceLeaveEndsTheWaitForSilentMembers() {
        start(members(3));
        pool.powerOff(1).powerOff(2).run(ofMinutes(1));
        CompletableFuture<Void> write = at(0).set("s", Codec.TEXT).add("v");
        var _ = pool.cluster(0).forceLeave("n1", false);
        pool.await(write, ofSeconds(1));
        pool.await(map(at(0)).put("k", "v"), ofSeconds(1));
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true"})
    void additionAtAnAgentFailsAfterTenSecondsWithoutATotalAndStillCounts(boolean optsOut, boolean hasCompany) {
        start(SimulatedClusters.of(5).seed(seed()).seeds(0, 1, 2, 3, 4).bootstrapWaits());
        List.of(0, 1).forEach(node -> pool.terminate(node).join());
        pool.isolate(0, 1).restart(0);
        if (hasCompany) {
            pool.restart(1);
        }
        pool.cluster(0).feature(NodeLifecycle.class).limitEarlyWrites();
        Duration began = pool.run(ofSeconds(20)).now();

        assertFalse(
                failure((optsOut ? at(0).confirmedBy(0) : at(0)).counter("c").add(1))
                        .retryMayHelp());

        assertEquals(10, pool.now().minus(began).toSeconds());
        pool.heal().await(() -> at(2).counter("c").value() == 1, ofMinutes(2));
    }

    @Test
    void factsAndTheOptOutWorkAlone() {
        start(members(3));
        pool.isolate(0);
        pool.await(at(0).memberValue("load", Codec.TEXT).set("1"), ofMillis(5));
        pool.await(at(0).removeFact("load"), ofMillis(5));
        pool.await(map(at(0).confirmedBy(0)).put("k", "v"), ofMillis(5));
    }

    @Test
    void memberWithoutStateDoesNotCountEvenIfItIsSilent() {
        start(members(3).stateOf(node -> node == 0 ? StateConfig.DEFAULTS : StateConfig.OFF));
        pool.await(map(at(0)).put("k", "v"), ofMillis(5));
        pool.isolate(0).run(ofMinutes(1));
        pool.await(map(at(0)).put("k", "v"), ofMillis(5));
    }

    @Test
    void leaversCopySufficesOnlyIfThereIsNoOther() {
        start(members(3).state(NO_GOSSIP));
        pool.await(pool.cluster(1).gracefulLeave().handOff(), ofMinutes(1));
        pool.await(map(at(0)).put("k", "1"), ofMillis(50));
        assertEquals("1", map(at(2)).get("k"));

        pool.await(pool.cluster(2).gracefulLeave().handOff(), ofMinutes(1));
        pool.await(map(at(0)).put("k", "2"), ofMillis(50));
        assertEquals("2", map(at(2)).get("k"));
        assertFalse(reportsRefusal());
    }

    @ParameterizedTest
    @CsvSource({"eu/a eu/a us/b eu/b, 3", "eu/a us/b eu/a us/c, 2", "eu/a us/b us/c us/c, 1"})
    void copyGoesToAnotherZoneButStaysInTheRegion(String places, int expected) {
        start(members(4).state(NO_GOSSIP).tags(node -> {
            String[] place = places.split(" ", -1)[node].split("/", -1);
            return Map.of("region", place[0], "zone", place[1]);
        }));
        pool.await(map(at(0)).put("k", "v"), ofMillis(50));
        assertEquals(
                List.of(expected),
                IntStream.range(1, 4)
                        .filter(node -> map(at(node)).size() > 0)
                        .boxed()
                        .toList());
    }

    @Test
    void writeCompletesWithAConditionIfAllOthersAreFull() {
        // The writer's state is large enough to write each call as one slice.
        int[] limits = {100_000, 100, 200};
        start(members(3).stateOf(node -> NO_GOSSIP.with(config -> config.maxEntries = limits[node])));
        pool.await(map(at(0)).putAll(values(150, 1)), ofSeconds(1));
        assertEquals(150, map(at(2)).size());
        assertFalse(reportsRefusal());

        pool.await(map(at(0)).putAll(values(250, 1)), ofSeconds(1));
        assertTrue(reportsRefusal());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void removalCoversAValueThatHasNotArrived(boolean waits) {
        start(members(3).state(NO_GOSSIP));
        pool.await(map(at(0)).put("k", "v"), ofSeconds(1));
        assertNull(map(at(2)).get("k"));

        assertFalse(pool.await(map(waits ? at(2) : at(2).confirmedBy(0)).remove("k"), ofSeconds(1)));

        pool.run(ofMinutes(10));
        pool.clusters().forEach(each -> assertNull(map(each.state()).get("k")));
    }

    /** Exchanges are rare here: one that meets a value on its way may repeat it. */
    @ParameterizedTest
    @CsvSource({
        "2, put, 20000, 1",
        "3, put, 20000, 1",
        "12, put, 2000, 1",
        "12, register, 20000, 1",
        "12, all, 20000, 1",
        "3, put, 2000, 500",
        "12, put, 64000, 40",
        "12, putAll, 16000, 200"
    })
    void largeValueReachesEachMemberOnce(int members, String call, int bytes, int count) {
        start(members(members)
                .state(StateConfig.DEFAULTS.with(
                        config -> config.exchangeNanos = ofMinutes(60).toNanos())));
        Map<String, String> values = values(count, bytes);
        switch (call) {
            case "put" ->
                values.forEach((key, value) -> map(at(0)).put(key, value).join());
            case "putAll" -> map(at(0)).putAll(values).join();
            case "all" -> map(at(0).confirmedByAll()).putAll(values).join();
            default -> at(0).register("r", Codec.TEXT).set(values.get("k0")).join();
        }
        pool.run(ofSeconds(1));

        assertEquals(0, counted(0, Counter.STATE_COPIES));
        for (int node = 1; node < members; node++) {
            assertEquals(count, counted(node, Counter.STATE_TAKEN));
            assertEquals(count, counted(node, Counter.STATE_COPIES));
        }
    }

    private long counted(int node, Counter counter) {
        return pool.simulation().node(node).core().counters().get(counter);
    }

    @Test
    void smallValueStillGoesAroundACutLinkAtOnce() {
        start(members(3));
        pool.cutLink(0, 2);
        for (int i = 0; i < 20; i++) {
            String value = "v" + i;
            pool.await(map(at(0)).put("k", value), ofMillis(50));
            pool.await(() -> value.equals(map(at(2)).get("k")), ofMillis(200));
        }
    }

    @Test
    void burstThatOutlastsTheTimeoutOnASlowLinkFailsNoWriteAndIsNotRepeatedByExchanges() {
        start(members(3));
        pool.network(Network.lan().withBandwidth(125_000));
        Duration began = pool.now();
        CompletableFuture<?>[] puts = values(50, 60_000).entrySet().stream()
                .map(each -> map(at(0)).put(each.getKey(), each.getValue()))
                .toArray(CompletableFuture<?>[]::new);

        pool.await(CompletableFuture.allOf(puts), ofMinutes(2));

        long seconds = pool.now().minus(began).toSeconds();
        assertTrue(seconds >= 24 && seconds < 30, seconds + " s, and one copy takes 24");
    }

    @Test
    void catchingUpIncludesValuesThatStillAwaitTheirCopy() {
        start(members(3));
        pool.network(Network.lan().withBandwidth(125_000));
        CompletableFuture<Void> load = map(at(0)).putAll(values(6, 60_000));
        pool.await(() -> map(at(0)).size() == 6, ofSeconds(1));

        pool.await(at(2).caughtUp("n0"), ofMinutes(1));

        assertEquals(6, map(at(2)).size());
        pool.await(load, ofMinutes(1));
    }

    @Test
    void writesBeyondTheBudgetOfAMemberThatIsCutOffAreAppliedAndFailAtOnce() {
        start(members(3));
        pool.isolate(0).run(ofMinutes(1));
        State.SharedCounter counter = at(0).counter("c");
        CompletableFuture<Long> last = counter.add(0);
        for (int i = 1; i <= 200_000; i++) {
            last = counter.add(1);
            if (i % 1000 == 0) {
                pool.run(ofMillis(1));
            }
        }

        assertEquals(200_000, counter.value());
        assertTrue(last.isDone());
        assertEquals(
                "applied here, not confirmed: too many earlier writes wait for confirmation",
                failure(last).getMessage());
    }
}
