package dev.hearsay.node.feature;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.internal.DeferredJoin;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.service.Service;
import dev.hearsay.node.partition.Shards;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import dev.hearsay.sim.junit.SimulatedTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a member does for its cluster while a framework is still building its application. */
class ServingTest {
    private static final RequestType<String, String> WHO = RequestType.of("who", Codec.TEXT, Codec.TEXT);
    private static final Duration SLOW_BEAN = ofSeconds(15);

    /** The members at which the application's code has run. */
    private final Set<String> ran = new TreeSet<>();

    enum Keyed {
        ENTITIES,
        PARTITIONS,
        PARTITIONS_AMONG_HOLDERS
    }

    /** Asks who serves a key. */
    private interface Keys extends Function<String, CompletableFuture<String>> {}

    /** A start that is busy until it is told to wait. */
    private static final class Start implements DeferredJoin.Start, Cluster.Subscription {
        private final Cluster.Subscription hold;
        long step;
        boolean waiting;
        boolean usesEarlierSteps;
        boolean warned;

        Start(Cluster member) {
            hold = member.feature(DeferredJoin.class).deferServing(this);
        }

        @Override
        public long step() {
            return step;
        }

        @Override
        public boolean isWaiting() {
            return waiting;
        }

        @Override
        public boolean isBusy() {
            return !waiting;
        }

        @Override
        public BooleanSupplier usersOfStep() {
            long used = step;
            return () -> step == used || usesEarlierSteps;
        }

        @Override
        public void onEarlyWork() {
            warned = true;
        }

        @Override
        public void close() {
            hold.close();
        }
    }

    private static Start beginStart(Cluster member) {
        return new Start(member);
    }

    private String run(Cluster member) {
        ran.add(member.self().name());
        return member.self().name();
    }

    private Keys host(Cluster member, Keyed kind, String name) {
        if (kind == Keyed.ENTITIES) {
            var entities = member.entities(name, key -> run(member))
                    .onRequest(WHO, (entity, nothing) -> run(member))
                    .build();
            return key -> entities.request(key, WHO, "");
        }
        Partitions partitions = partitions(member, kind, name)
                .onAcquireWithoutData(partition -> run(member))
                .onRequest(WHO, request -> run(member))
                .build();
        return key -> partitions.request(key, WHO, "");
    }

    private static Partitions.Builder partitions(Cluster member, Keyed kind, String name) {
        Partitions.Builder builder = member.partitions().name(name).count(Shards.COUNT);
        return kind == Keyed.PARTITIONS ? builder.amongAll() : builder.amongHolders();
    }

    private static Keys sender(Cluster member, Keyed kind, String name) {
        if (kind == Keyed.ENTITIES) {
            var entities = member.entities(name);
            return key -> entities.request(key, WHO, "");
        }
        Partitions partitions = partitions(member, kind, name).build();
        return key -> partitions.request(key, WHO, "");
    }

    /** Sends requests for that long, and returns who has answered them. */
    private static Set<String> servers(SimulatedClusters clusters, Keys keys, Duration time) {
        List<CompletableFuture<String>> replies = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            replies.add(keys.apply("key-" + i));
            clusters.run(time.dividedBy(50));
        }
        Set<String> servers = new TreeSet<>();
        replies.forEach(reply -> servers.add(clusters.await(reply, ofSeconds(2))));
        return servers;
    }

    private static SimulatedClusters together(int nodes) {
        return SimulatedClusters.of(nodes).seed(1).together().start();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void startingMemberLeavesAllKeysToTheFinishedOne(long seed) {
        try (SimulatedClusters clusters = SimulatedClusters.of(6).seed(seed).start()) {
            for (Keyed kind : Keyed.values()) {
                int first = 2 * kind.ordinal();
                Cluster finished = clusters.cluster(first);
                Cluster starting = clusters.cluster(first + 1);
                Keys keys = host(finished, kind, "lot");
                Cluster.Subscription start = beginStart(starting);
                Keys own = host(starting, kind, "lot");
                clusters.run(ofSeconds(1));
                clusters.await(finished.join(clusters.name(first + 1)), ofSeconds(5))
                        .orThrow();

                assertEquals(Set.of(clusters.name(first)), servers(clusters, keys, SLOW_BEAN), kind.name());
                assertEquals(Set.of(clusters.name(first)), servers(clusters, own, ofSeconds(1)), kind.name());
                assertFalse(ran.contains(clusters.name(first + 1)), kind + " have run in a half-built application");

                start.close();
                servers(clusters, keys, ofSeconds(3));
                assertEquals(2, servers(clusters, keys, ofSeconds(1)).size(), kind.name());
                assertEquals(finished.self().tags(), starting.self().tags());
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void coldStartLoadsNothingUntilAMemberHasFinished(Keyed kind) {
        try (SimulatedClusters clusters = together(3)) {
            var starts =
                    clusters.clusters().stream().map(ServingTest::beginStart).toList();
            var keys = clusters.clusters().stream()
                    .map(each -> host(each, kind, "lot"))
                    .toList();
            clusters.run(SLOW_BEAN);
            assertEquals(Set.of(), ran);

            starts.get(1).close();
            clusters.run(ofSeconds(1));

            assertEquals(Set.of("n1"), servers(clusters, keys.get(1), ofSeconds(3)));
            assertEquals(Set.of("n1"), ran);
        }
    }

    @ParameterizedTest
    @EnumSource
    void startsServeTheirOwnCallsIfNoMemberHasFinished(Keyed kind) {
        for (int nodes = 1; nodes <= 3; nodes++) {
            try (SimulatedClusters clusters = together(nodes)) {
                clusters.clusters().forEach(ServingTest::beginStart);
                var keys = clusters.clusters().stream()
                        .map(each -> host(each, kind, "lot"))
                        .toList();

                // All instances have the same constructor.
                keys.stream()
                        .flatMap(each -> IntStream.range(0, 20).mapToObj(number -> each.apply("key-" + number)))
                        .toList()
                        .forEach(reply -> clusters.await(reply, ofSeconds(2)));
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"ENTITIES", "PARTITIONS_AMONG_HOLDERS"})
    void twoStartsServeEachOtherButNoFinishedCaller(Keyed kind) {
        try (SimulatedClusters clusters = together(3)) {
            Cluster.Subscription start = beginStart(clusters.cluster(0));
            beginStart(clusters.cluster(1));
            host(clusters.cluster(0), kind, "lot");
            host(clusters.cluster(1), kind, "bid");

            var bid = sender(clusters.cluster(0), kind, "bid").apply("key");
            var lot = sender(clusters.cluster(1), kind, "lot").apply("key");
            assertEquals("n1", clusters.await(bid, ofSeconds(3)));
            assertEquals("n0", clusters.await(lot, ofSeconds(3)));

            var traffic = sender(clusters.cluster(2), kind, "lot").apply("key");
            clusters.run(ofSeconds(5));
            assertFalse(traffic.isDone());
            start.close();
            assertEquals("n0", clusters.await(traffic, ofSeconds(1)));
        }
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    void startThatWaitsForItsPartitionsGetsThem(SimulatedClustersBuilder builder) {
        Shards shards = new Shards(builder);
        beginStart(shards.clusters.cluster(0));

        shards.clusters.await(shards.start(0).loaded(), ofSeconds(1));

        assertEquals(Shards.COUNT, shards.held.get(0).size());
    }

    @SimulatedTest(nodes = 2, seeds = 5)
    void lastHolderKeepsItsDataForAStartingMember(SimulatedClustersBuilder builder) {
        Shards shards = new Shards(builder.together());
        Cluster.Subscription start = beginStart(shards.clusters.cluster(1));
        shards.start(1);
        shards.start(0);
        shards.clusters.run(ofSeconds(5));
        assertEquals(Shards.COUNT, shards.held.get(0).size());

        var unused = shards.clusters.cluster(0).leave();
        shards.maps.remove(0);
        shards.clusters.run(ofSeconds(4));
        assertEquals(Set.of(), shards.held.get(1));
        start.close();

        shards.assertSettlesWithoutFaults(ofSeconds(5));
    }

    @SimulatedTest(nodes = 3, seeds = 3)
    void callsByNameWaitInOrderUnlessTheirCallerIsStarting(SimulatedClustersBuilder builder) {
        SimulatedClusters clusters = builder.together().start();
        Cluster.Subscription start = beginStart(clusters.cluster(0));
        beginStart(clusters.cluster(1));
        List<String> handled = new ArrayList<>();
        clusters.cluster(0).onRequest(WHO, request -> {
            handled.add(request.payload());
            return "";
        });

        IntStream.range(0, 3).forEach(number -> {
            var unused = clusters.cluster(2).send("n0", WHO, "message " + number);
        });
        var request = clusters.cluster(2).request("n0", WHO, "request");
        clusters.await(clusters.cluster(0).request("n0", WHO, "own start"), ofSeconds(1));
        clusters.await(clusters.cluster(1).request("n0", WHO, "other start"), ofSeconds(1));
        clusters.run(ofSeconds(5));
        assertEquals(List.of("own start", "other start"), handled);

        start.close();
        clusters.await(request, ofSeconds(1));
        clusters.run(ofMillis(100));
        handled.remove("request");
        assertEquals(List.of("own start", "other start", "message 0", "message 1", "message 2"), handled);
    }

    @SimulatedTest(nodes = 2, seeds = 1)
    void failedStartRefusesItsWaitingCallsAndStopsAtOnce(SimulatedClustersBuilder builder) {
        SimulatedClusters clusters = builder.together().start();
        Cluster starting = clusters.cluster(0);
        beginStart(starting);
        starting.onRequest(WHO, request -> run(starting));
        var request = clusters.cluster(1).request("n0", WHO, "");
        clusters.run(ofSeconds(1));

        var left = starting.leave();

        String failure = clusters.await(request.exceptionally(Throwable::toString), ofSeconds(1));
        assertTrue(failure.contains("leaving"), failure);
        clusters.await(left, ofSeconds(5));
        assertEquals(Set.of(), ran);
    }

    @ParameterizedTest
    @CsvSource({"ENTITIES,3", "ENTITIES,15", "PARTITIONS_AMONG_HOLDERS,3", "PARTITIONS_AMONG_HOLDERS,15", ",3", ",15"})
    void callOfAStartWaitsForTheEndOfAnotherStartButNotUntilItsTimeout(@Nullable Keyed kind, int seconds) {
        try (SimulatedClusters clusters = together(2)) {
            Cluster callee = clusters.cluster(1);
            beginStart(clusters.cluster(0));
            Start start = beginStart(callee);
            callee.onRequest(WHO, request -> run(callee));
            if (kind != null) {
                host(callee, kind, "lot");
            }
            start.step++;
            start.waiting = true;
            clusters.after(ofSeconds(seconds), start::close);

            var reply = kind == null
                    ? clusters.cluster(0).request("n1", WHO, "")
                    : sender(clusters.cluster(0), kind, "lot").apply("key");

            clusters.run(ofMillis(2900));
            assertEquals(Set.of(), ran);
            assertEquals("n1", clusters.await(reply, ofSeconds(4)));
            assertEquals(seconds == 15, start.warned);
        }
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void finishedMemberIsServedOnlyIfTheStartWaitsForItsReply(boolean toKey, boolean callsBack) {
        try (SimulatedClusters clusters = together(2)) {
            Cluster starting = clusters.cluster(0);
            Cluster finished = clusters.cluster(1);
            Supplier<CompletableFuture<String>> handler = () -> {
                var back = finished.request("n0", WHO, "");
                var reply = callsBack ? back : new CompletableFuture<String>();
                clusters.after(ofSeconds(callsBack ? 60 : 1), () -> reply.complete(""));
                return reply;
            };
            finished.onRequestAsync(WHO, request -> handler.get());
            var unused = finished.entities("lot", key -> key)
                    .onRequestAsync(WHO, (lot, nothing) -> handler.get())
                    .build();
            beginStart(starting);
            starting.onRequest(WHO, request -> run(starting));

            clusters.await(
                    toKey ? sender(starting, Keyed.ENTITIES, "lot").apply("key") : starting.request("n1", WHO, ""),
                    ofSeconds(8));

            clusters.run(SLOW_BEAN);
            assertEquals(callsBack ? Set.of("n0") : Set.of(), ran);
        }
    }

    /** What a constructor can register, and then wait for. */
    @SuppressWarnings("ImmutableEnumChecker") // Lambdas without state.
    enum Callback {
        JOB((member, ran) -> member.leases().withClaims().every("report", Duration.ofHours(1), claim -> ran.run())),
        LEADER((member, ran) -> member.leases().withClaims().lead("billing", claim -> ran.run())),
        ON_ACQUIRE((member, ran) -> member.partitions()
                .amongAll()
                .name("rooms")
                .onAcquireWithoutData(partition -> ran.run())
                .build()),
        CLAIMS((member, ran) -> member.leases().onClaimsChanged(ran)),
        MAP_OF_PARTITIONS((member, ran) -> member.partitions().build().listen(change -> ran.run())),
        MEMBERS((member, ran) -> member.listen(event -> ran.run())),
        PHASE((member, ran) -> member.lifecycle().watch(phase -> ran.run())),
        STATE((member, ran) -> member.state().watch(change -> ran.run())),
        MAP((member, ran) -> member.state().map("flags", Codec.TEXT).watch((key, value) -> ran.run())),
        FACTS((member, ran) -> member.state().watchLiveFacts("", facts -> ran.run())),
        SERVICES((member, ran) -> member.services().watchAll(names -> ran.run())),
        TOPIC((member, ran) -> member.topic("news", Codec.TEXT).subscribe(message -> ran.run()));

        final BiConsumer<Cluster, Runnable> register;

        Callback(BiConsumer<Cluster, Runnable> register) {
            this.register = register;
        }

        boolean isListener() {
            return this != JOB && this != LEADER && this != ON_ACQUIRE;
        }
    }

    /** What the start does after the registration. */
    enum Next {
        WORKS,
        WAITS,
        WAITS_IN_A_LATER_STEP,
        FAILS
    }

    static Stream<Arguments> callbacks() {
        return Stream.of(Callback.values())
                .flatMap(callback -> Stream.of(Next.values()).map(next -> Arguments.of(callback, next)));
    }

    @ParameterizedTest
    @MethodSource("callbacks")
    void listenerRunsAtOnceAndOtherWorkOnlyIfTheStartWaitsForIt(Callback callback, Next next) {
        try (SimulatedClusters clusters = together(3)) {
            Cluster member = clusters.cluster(0);
            Cluster finished = clusters.cluster(1);
            Callback.ON_ACQUIRE.register.accept(finished, () -> {});
            Start start = beginStart(member);
            callback.register.accept(member, () -> run(member));
            start.waiting = next == Next.WAITS || next == Next.WAITS_IN_A_LATER_STEP;
            start.step += next == Next.WAITS_IN_A_LATER_STEP ? 1 : 0;
            clusters.run(ofMillis(100));
            var unused = CompletableFuture.allOf(
                    finished.state().map("flags", Codec.TEXT).put("surge", "on"),
                    finished.topic("news", Codec.TEXT).publish("hello"),
                    finished.services().register(Service.of("orders", 80)),
                    finished.leases().claim("import"),
                    clusters.cluster(2).leave());

            if (callback.isListener()) {
                clusters.await(() -> !ran.isEmpty(), ofSeconds(3));
                assertFalse(start.warned);
                return;
            }
            if (next != Next.WAITS) {
                clusters.run(SLOW_BEAN);
                assertEquals(Set.of(), ran);
            }
            if (next == Next.FAILS) {
                clusters.await(member.leave(), ofSeconds(5));
                assertEquals(Set.of(), ran);
                return;
            }
            if (next == Next.WORKS) {
                start.close();
            }
            clusters.await(() -> !ran.isEmpty(), ofSeconds(next == Next.WAITS_IN_A_LATER_STEP ? 8 : 3));
            assertEquals(next != Next.WORKS, start.warned);
        }
    }

    @ParameterizedTest
    @CsvSource({"true, true, 1", "true, false, 21", "false, true, 21", "false, false,"})
    void laterStepGetsALeaderSoonerIfItUsesItsStepOrWaits(boolean uses, boolean waits, @Nullable Integer seconds) {
        try (SimulatedClusters clusters = together(1)) {
            Cluster member = clusters.cluster(0);
            Start start = beginStart(member);
            Callback.LEADER.register.accept(member, () -> run(member));
            start.step++;
            start.usesEarlierSteps = uses;
            start.waiting = waits;

            clusters.run(ofSeconds(seconds == null ? 120 : seconds));

            assertEquals(seconds == null ? Set.of() : Set.of("n0"), ran);
        }
    }

    @ParameterizedTest
    @EnumSource
    void startThatStandsStillForLongServesAndFailsNoRequest(Keyed kind) {
        try (SimulatedClusters clusters = together(2)) {
            Keys keys = host(clusters.cluster(0), kind, "lot");
            Start start = beginStart(clusters.cluster(1));
            host(clusters.cluster(1), kind, "lot");
            start.step++;
            start.waiting = true;

            assertEquals(Set.of("n0"), servers(clusters, keys, ofSeconds(40)));
        }
    }
}
