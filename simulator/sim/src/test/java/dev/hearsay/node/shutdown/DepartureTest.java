package dev.hearsay.node.shutdown;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.api.State;
import dev.hearsay.api.internal.LeaveBudget;
import dev.hearsay.api.message.MemberUnreachableException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.service.Service;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.InvariantViolation;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A member finishes or hands on what it has accepted, however it leaves. In each test n1 leaves. */
@SuppressWarnings("FutureReturnValueIgnored") // The effects are asserted.
class DepartureTest implements OneSeed {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final RequestType<byte[], byte[]> WORK = RequestType.of("work");

    enum Way {
        LEAVE,
        CLOSE,
        RESTART
    }

    private final SimulatedClusters pool =
            SimulatedClusters.of(5).seed(seed()).start().joinAll(MINUTE);
    private final Cluster leaver = pool.cluster(1);
    private final Map<String, Integer> outcomes = new TreeMap<>();

    @BeforeEach
    void skipTheDrainPeriod() {
        leaver.gracefulLeave().drainPeriod(Duration.ZERO);
    }

    /** Returns how long it took. */
    private Duration stop(Way way) {
        Duration began = pool.now();
        switch (way) {
            case LEAVE -> pool.await(leaver.leave(), MINUTE);
            case RESTART -> pool.await(leaver.announceRestart(MINUTE), MINUTE);
            case CLOSE -> {}
        }
        leaver.close();
        pool.await(leaver.closed(), MINUTE);
        return pool.now().minus(began);
    }

    private State.SharedMap<String> map(int node) {
        return pool.cluster(node).state().map("orders", Codec.TEXT);
    }

    private void everyTenMillis(int times, IntConsumer action) {
        for (int i = 0; i < times; i++) {
            int number = i;
            pool.after(ofMillis(10L * i), () -> action.accept(number));
        }
    }

    private void count(CompletableFuture<?> call) {
        call.whenComplete((value, failure) -> outcomes.merge(
                failure == null
                        ? "ok"
                        : failure instanceof MemberUnreachableException e && !e.sent()
                                ? "not run"
                                : failure.getClass().getSimpleName(),
                1,
                Integer::sum));
    }

    private CompletableFuture<Void> delay(long millis) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        pool.scheduler(1).schedule(() -> over.complete(null), millis, MILLISECONDS);
        return over;
    }

    @ParameterizedTest
    @EnumSource
    void writesAreKeptOrRefused(Way way) {
        everyTenMillis(300, i -> {
            if (leaver.lifecycle().phase() != Phase.GONE) {
                count(map(1).put("k" + i, "paid"));
            }
        });
        pool.run(ofMillis(500));
        stop(way);
        pool.run(ofSeconds(5));
        assertEquals(Set.of("ok", "NodeLeavingException"), outcomes.keySet());
        assertEquals(outcomes.get("ok"), map(0).size());
    }

    @ParameterizedTest
    @EnumSource
    void runningHandlersWriteAndReplyWhileNewCallsAreNotRun(Way way) {
        leaver.onRequestAsync(
                WORK,
                request -> delay(2000)
                        .thenCompose(over -> map(1).put("at " + pool.now(), "paid"))
                        .thenApply(written -> new byte[1]));
        everyTenMillis(500, i -> count(pool.cluster(0).request("n1", WORK, new byte[1])));
        pool.run(ofSeconds(1));
        stop(way);
        pool.run(ofSeconds(15));
        assertEquals(Map.of("ok", 100, "not run", 400), outcomes);
        assertEquals(100, map(0).size());
    }

    @Test
    void queuedMessagesAreHandled() {
        leaver.onRequestAsync(
                WORK,
                request -> delay(500)
                        .thenCompose(over -> map(1).put("at " + pool.now(), "paid"))
                        .thenApply(written -> new byte[0]));
        everyTenMillis(5, i -> count(pool.cluster(0).send("n1", WORK, new byte[1])));
        pool.run(ofMillis(100));
        stop(Way.LEAVE);
        assertEquals(5, map(0).size());
    }

    @Test
    void largeReplyCrossesASlowLink() {
        pool.network(Network.lan().withBandwidth(1_000_000));
        leaver.onRequest(WORK, request -> new byte[5_000_000]);
        count(pool.cluster(0).request("n1", WORK, new byte[1]));
        pool.run(ofMillis(100));
        stop(Way.LEAVE);
        pool.run(ofSeconds(10));
        assertEquals(Map.of("ok", 1), outcomes);
    }

    @Test
    void bulkWriteAndPublishesAreFinished() {
        pool.cluster(0).topic("news").subscribe(message -> {});
        pool.run(ofSeconds(2)).network(Network.lan().withBandwidth(1_000_000));
        Map<String, String> all = new TreeMap<>();
        for (int i = 0; i < 500; i++) {
            all.put("k" + i, "v".repeat(1000));
            count(leaver.topic("news").publish(new byte[8000]));
        }
        count(map(1).putAll(all));
        stop(Way.LEAVE);
        assertEquals(Map.of("ok", 501), outcomes);
    }

    @Test
    void servicesAreWithdrawnWhileAdmittedWorkRuns() {
        List<Phase> phases = new ArrayList<>();
        pool.await(leaver.services().register(Service.of("web", 80)), MINUTE);
        pool.await(() -> pool.cluster(0).services().instances("web").size() == 1, MINUTE);
        assertTrue(leaver.gracefulLeave().admit(delay(5000)));
        leaver.lifecycle().watch(phases::add);

        CompletableFuture<Void> left = leaver.leave();
        pool.run(ofSeconds(1));
        assertEquals(List.of(), pool.cluster(0).services().instances("web"));
        assertEquals(Phase.DRAINING, leaver.lifecycle().phase());
        assertFalse(leaver.gracefulLeave().admit(new CompletableFuture<>()));

        pool.await(left, ofSeconds(6));
        assertEquals(
                List.of(Phase.DRAINING, Phase.HANDING_OFF, Phase.GONE),
                phases.stream().filter(Phase::departing).toList());
    }

    @ParameterizedTest
    @EnumSource
    void partitionsAndLastWritesSurviveABystandersPause(Way way) {
        Map<Integer, String> states = new TreeMap<>();
        pool.clusters()
                .forEach(each -> each.partitions()
                        .amongAll()
                        .onConflictKeepOlder()
                        .count(64)
                        .onAcquire(Codec.TEXT, (partition, state) -> states.put(partition, state.orElse("")))
                        .onRelease(Codec.TEXT, partition -> {
                            each.state()
                                    .map("orders", Codec.TEXT)
                                    .put(
                                            "released by " + each.self().name(),
                                            each.self().name());
                            return String.valueOf(states.remove(partition));
                        })
                        .build());
        leaver.beforeLeave(() -> map(1).put("beforeLeave", "n1"));
        pool.run(ofSeconds(5));
        states.replaceAll((partition, none) -> "cart");
        pool.pause(4).after(ofSeconds(3), () -> pool.resume(4));
        stop(way);
        pool.run(ofSeconds(5));
        assertEquals(64, Collections.frequency(states.values(), "cart"));
        assertEquals("n1", map(0).get("beforeLeave"));
        assertEquals("n1", map(0).get("released by n1"));
    }

    @Test
    void errorInBeforeLeaveDoesNotStopTheLeave() {
        leaver.beforeLeave(() -> {
            throw new NoClassDefFoundError("Cart");
        });
        leaver.beforeLeave(() -> map(1).put("last", "v"));
        CompletableFuture<Void> left = leaver.leave();
        // The fixture throws what production logs.
        assertThrows(InvariantViolation.class, () -> pool.await(left, MINUTE));
        pool.await(left, MINUTE);
        pool.await(() -> map(0).size() == 1, MINUTE);
    }

    @Test
    void stuckHandlerLeavesTimeForStateAndGoodbye() {
        leaver.onRequestAsync(WORK, request -> new CompletableFuture<>());
        everyTenMillis(3, i -> count(pool.cluster(0).send("n1", WORK, new byte[1])));
        leaver.beforeLeave(() -> map(1).put("last", "v".repeat(5000)));
        leaver.feature(LeaveBudget.class).budget(ofSeconds(8));
        pool.run(ofMillis(100));
        assertEquals(6, stop(Way.LEAVE).toSeconds());
        assertEquals(Map.of("ok", 1, "not run", 2), outcomes);
        pool.await(() -> map(0).size() == 1, MINUTE);
    }

    @ParameterizedTest
    @EnumSource
    void budgetHoldsWhenEveryStepIsStuck(Way way) {
        pool.clusters()
                .forEach(each -> each.partitions()
                        .amongAll()
                        .onConflictKeepOlder()
                        .count(16)
                        .onRelease(partition -> new byte[1])
                        .build());
        pool.run(ofSeconds(5)).isolate(1);
        map(1).put("last", "v");
        leaver.gracefulLeave().admit(new CompletableFuture<>());
        leaver.feature(LeaveBudget.class).budget(ofSeconds(2));
        assertTrue(stop(way).compareTo(ofSeconds(2)) <= 0);
    }

    @Test
    void timeAfterADrainDoesNotCount() {
        leaver.feature(LeaveBudget.class).budget(ofSeconds(2));
        pool.await(leaver.gracefulLeave().drain(MINUTE), MINUTE);
        pool.run(ofSeconds(10)).await(map(1).put("last", "v".repeat(5000)), MINUTE);
        stop(Way.CLOSE);
        pool.await(() -> map(0).size() == 1, MINUTE);
    }

    @ParameterizedTest
    @EnumSource
    void idleMemberLeavesWithinASecond(Way way) {
        assertEquals(0, stop(way).toSeconds());
    }

    @Test
    void handlerMayReplyWhenItsOwnLeaveHasCompleted() {
        leaver.onRequestAsync(WORK, request -> leaver.leave().thenApply(left -> new byte[0]));
        pool.await(pool.cluster(0).request("n1", WORK, new byte[0]), ofSeconds(2));
    }

    @Test
    void handlerThatOnlyStartsTheLeaveWritesAndReplies() {
        leaver.onRequestAsync(WORK, request -> {
            leaver.leave().thenRun(leaver::close);
            return delay(800).thenCompose(over -> map(1).put("last", "v")).thenApply(written -> new byte[0]);
        });
        pool.await(pool.cluster(0).request("n1", WORK, new byte[0]), MINUTE);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 7})
    void verdictOnAPausedMemberFailsNoOpenCall(int seconds) {
        List<Partitions> all = pool.clusters().stream()
                .map(each -> each.partitions()
                        .amongAll()
                        .count(64)
                        .onRequest("add", request -> new byte[0])
                        .build())
                .toList();
        pool.run(ofSeconds(5));
        everyTenMillis(1000, i -> count(all.get(i % 4).request("k" + i, "add", new byte[0])));
        pool.run(ofSeconds(1)).pause(4).run(ofSeconds(seconds));
        count(pool.cluster(0).request("n4", RequestType.ECHO, new byte[0]));
        pool.run(ofMillis(1)).resume(4).run(ofSeconds(20));
        assertEquals(Map.of("ok", 1000, "not run", 1), outcomes);
    }

    /** Starts partitions everywhere, and returns their states, each of which is "cart". */
    private Map<Integer, String> startCarts(UnaryOperator<Partitions.Builder> settings) {
        Map<Integer, String> states = new TreeMap<>();
        pool.clusters()
                .forEach(each -> settings.apply(each.partitions().amongAll().onConflictKeepOlder())
                        .count(64)
                        .onAcquire(Codec.TEXT, (partition, state) -> states.put(partition, state.orElse("")))
                        .onRelease(Codec.TEXT, partition -> String.valueOf(states.remove(partition)))
                        .build());
        pool.run(ofSeconds(5));
        states.replaceAll((partition, none) -> "cart");
        return states;
    }

    @Test
    void defaultLeaveWithAStuckHandlerHandsEverythingOverWithin25Seconds() {
        Map<Integer, String> states = startCarts(defaults -> defaults);
        leaver.onRequestAsync(WORK, request -> new CompletableFuture<>());
        leaver.beforeLeave(() -> map(1).put("last", "v".repeat(5000)));
        pool.await(pool.cluster(0).send("n1", WORK, new byte[1]), MINUTE);

        pool.await(leaver.leave(), ofSeconds(25));
        pool.crash(1).run(MINUTE);

        assertEquals(64, Collections.frequency(states.values(), "cart"));
        assertEquals(1, map(0).size());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 10})
    void defaultDeadlinesHoldWhenEveryStepIsStuck(int secondsSpent) {
        startCarts(defaults -> defaults);
        pool.isolate(1);
        map(1).put("last", "v");
        leaver.gracefulLeave().admit(new CompletableFuture<>());

        leaver.gracefulLeave().drainByDefaultDeadlines(ofSeconds(secondsSpent));

        pool.await(leaver.leave(), ofSeconds(25 - secondsSpent));
    }

    @Test
    void slowHandlerFinishesBesideTheHandoff() {
        leaver.onRequestAsync(
                WORK,
                request -> delay(18_000)
                        .thenCompose(over -> map(1).put("last", "v"))
                        .thenApply(written -> new byte[0]));
        pool.await(pool.cluster(0).send("n1", WORK, new byte[1]), MINUTE);

        stop(Way.LEAVE);

        pool.await(() -> map(0).size() == 1, MINUTE);
    }

    @Test
    void runningJobKeepsItsLockWhileThePartitionsMove() {
        Map<Integer, String> states = startCarts(defaults -> defaults);
        pool.await(leaver.leases().claim(List.of("report")), MINUTE);
        leaver.gracefulLeave().admit(new CompletableFuture<>());
        CompletableFuture<?> rival = pool.cluster(0).leases().claim(List.of("report"));

        leaver.leave();
        pool.run(ofSeconds(29));
        assertFalse(rival.isDone());
        pool.crash(1).run(MINUTE);

        assertEquals(64, Collections.frequency(states.values(), "cart"));
    }

    @Test
    void explicitWorkTimeoutOutlastsTheDefaultAndLeavesTimeForPartitions() {
        Map<Integer, String> states = startCarts(defaults -> defaults);
        leaver.gracefulLeave().admit(delay(45_000));
        leaver.gracefulLeave().drain(MINUTE);

        assertEquals(45, stop(Way.LEAVE).toSeconds());
        pool.run(MINUTE);

        assertEquals(64, Collections.frequency(states.values(), "cart"));
    }

    @Test
    void explicitLeaveTimeoutOutlastsTheDefault() {
        Map<Integer, String> states = startCarts(settings -> settings.leaveTimeout(MINUTE));
        pool.rejectTasks(1, true).after(ofSeconds(40), () -> pool.rejectTasks(1, false));

        stop(Way.LEAVE);
        pool.run(MINUTE);

        assertEquals(64, Collections.frequency(states.values(), "cart"));
    }

    @Test
    void handoffThatMakesProgressOutlastsTheDefault() {
        pool.network(Network.lan().withBandwidth(200_000));
        leaver.gracefulLeave().admit(new CompletableFuture<>());
        leaver.beforeLeave(() -> IntStream.range(0, 30).forEach(i -> count(map(1).put("k" + i, "v".repeat(40_000)))));

        assertTrue(stop(Way.LEAVE).toSeconds() > 25);

        pool.await(() -> map(0).size() == 30, MINUTE);
    }
}
