package dev.hearsay.node.feature;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.internal.DeferredJoin;
import dev.hearsay.api.internal.DeferredJoin.Gates;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.service.Service;
import dev.hearsay.node.partition.Shards;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What a member does for its cluster while a framework is still building its application. */
class ServingTest implements OneSeed {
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

    /** Begins a start whose builder is not the test's thread. */
    private static Gates beginStart(Cluster member) {
        return member.feature(DeferredJoin.class).deferServing(() -> false, "");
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

    private SimulatedClusters together(int nodes) {
        return SimulatedClusters.of(nodes).seed(seed()).together().start();
    }

    @Seeded(3)
    void startingMemberLeavesAllKeysToTheFinishedOne(long seed) {
        try (SimulatedClusters clusters = SimulatedClusters.of(6).seed(seed).start()) {
            for (Keyed kind : Keyed.values()) {
                int first = 2 * kind.ordinal();
                Cluster finished = clusters.cluster(first);
                Cluster starting = clusters.cluster(first + 1);
                Keys keys = host(finished, kind, "lot");
                Gates start = beginStart(starting);
                Keys own = host(starting, kind, "lot");
                clusters.run(ofSeconds(1));
                clusters.await(finished.join(clusters.name(first + 1)), ofSeconds(5))
                        .orThrow();

                assertEquals(Set.of(clusters.name(first)), servers(clusters, keys, SLOW_BEAN), kind.name());
                assertEquals(Set.of(clusters.name(first)), servers(clusters, own, ofSeconds(1)), kind.name());
                assertFalse(ran.contains(clusters.name(first + 1)), kind + " have run in a half-built application");

                start.openAll();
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

            starts.get(1).openAll();
            clusters.run(ofSeconds(1));

            assertEquals(Set.of("n1"), servers(clusters, keys.get(1), ofSeconds(3)));
            assertEquals(Set.of("n1"), ran);
        }
    }

    @ParameterizedTest
    @EnumSource
    void builtMembersServeTheirOwnCallsIfNoneHasFinished(Keyed kind) {
        for (int nodes = 1; nodes <= 3; nodes++) {
            ran.clear();
            try (SimulatedClusters clusters = together(nodes)) {
                var starts = clusters.clusters().stream()
                        .map(ServingTest::beginStart)
                        .toList();
                var keys = clusters.clusters().stream()
                        .map(each -> host(each, kind, "lot"))
                        .toList();
                starts.forEach(Gates::openCalls);
                clusters.run(SLOW_BEAN);
                assertEquals(Set.of(), ran);

                // All instances have the same lifecycle bean.
                keys.stream()
                        .flatMap(each -> IntStream.range(0, 20).mapToObj(number -> each.apply("key-" + number)))
                        .toList()
                        .forEach(reply -> clusters.await(reply, ofSeconds(2)));
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void builtMemberDoesNotWaitForOneThatIsStillBeingBuilt(Keyed kind) {
        try (SimulatedClusters clusters = together(2)) {
            Gates start = beginStart(clusters.cluster(0));
            beginStart(clusters.cluster(1));
            Keys keys = host(clusters.cluster(0), kind, "lot");
            host(clusters.cluster(1), kind, "lot");
            clusters.run(ofSeconds(1));

            start.openCalls();

            assertEquals(Set.of("n0"), servers(clusters, keys, ofSeconds(1)));
            assertEquals(Set.of("n0"), ran);
        }
    }

    @ParameterizedTest
    @EnumSource
    void builtMemberLeavesAllKeysToTheFinishedOne(Keyed kind) {
        try (SimulatedClusters clusters = together(2)) {
            host(clusters.cluster(0), kind, "lot");
            Gates start = beginStart(clusters.cluster(1));
            Keys keys = host(clusters.cluster(1), kind, "lot");
            start.openCalls();

            assertEquals(Set.of("n0"), servers(clusters, keys, ofSeconds(40)));
            assertEquals(Set.of("n0"), ran);
        }
    }

    @ParameterizedTest
    @CsvSource({"1,false", "1,true", "2,false", "2,true"})
    void loadedGetsItsShareAtTheFirstGate(int nodes, boolean asksBefore) {
        Shards shards = new Shards(SimulatedClusters.of(nodes).seed(seed()).together());
        try (SimulatedClusters clusters = shards.clusters) {
            IntStream.range(1, nodes).forEach(shards::start);
            Gates start = beginStart(clusters.cluster(0));
            Partitions partitions = shards.start(0);
            var early = asksBefore ? partitions.loaded() : null;
            clusters.run(SLOW_BEAN);
            assertEquals(Set.of(), shards.held.get(0));
            assertFalse(asksBefore && early.isDone());

            start.openCalls();
            clusters.await(asksBefore ? early : partitions.loaded(), ofSeconds(3));

            assertFalse(partitions.mine().isEmpty());
            assertEquals(Set.copyOf(partitions.mine()), shards.held.get(0));
        }
    }

    /** What the thread that builds the application asks of its own member. */
    enum OwnCall {
        ENTITY,
        ENTITY_BY_SENDER,
        ENTITY_THAT_IS_DECLARED_LATER,
        PARTITION,
        LOADED,
        REQUEST,
        QUORUM
    }

    private Runnable prepare(OwnCall call, Cluster member) {
        Keys entities = call == OwnCall.ENTITY_THAT_IS_DECLARED_LATER ? null : host(member, Keyed.ENTITIES, "lot");
        Keys sender = sender(member, Keyed.ENTITIES, "lot");
        Keys keys = host(member, Keyed.PARTITIONS, "rooms");
        Partitions partitions = partitions(member, Keyed.PARTITIONS_AMONG_HOLDERS, "desks")
                .onAcquireWithoutData(partition -> {})
                .build();
        return () -> {
            var _ = switch (call) {
                case ENTITY -> entities.apply("key");
                case ENTITY_BY_SENDER -> sender.apply("key");
                case ENTITY_THAT_IS_DECLARED_LATER -> List.of(sender.apply("key"), host(member, Keyed.ENTITIES, "lot"));
                case PARTITION -> keys.apply("key");
                case LOADED -> partitions.loaded();
                case REQUEST -> member.request("n0", WHO, "");
                case QUORUM -> member.request(List.of("n0", "n1"), 1, WHO, "");
            };
        };
    }

    @ParameterizedTest
    @EnumSource
    void buildersCallToItsOwnMemberIsRefusedUntilTheFirstGate(OwnCall call) {
        for (int nodes = 1; nodes <= 2; nodes++) {
            try (SimulatedClusters clusters = together(nodes)) {
                clusters.clusters().stream().skip(1).forEach(finished -> prepare(OwnCall.ENTITY, finished));
                Cluster member = clusters.cluster(0);
                Gates start = member.feature(DeferredJoin.class).deferServing(() -> true, "Call later");
                Runnable ask = prepare(call, member);

                String message =
                        assertThrows(IllegalStateException.class, ask::run).getMessage();

                assertTrue(message.endsWith("Call later"), message);
                start.openCalls();
                ask.run();
            }
        }
    }

    @Seeded
    void builderMayCallAnotherApplication(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(2).seed(seed).together().start();
        Cluster member = clusters.cluster(0);
        Cluster other = clusters.cluster(1);
        host(other, Keyed.ENTITIES, "bid");
        other.onRequest(WHO, request -> run(other));
        member.feature(DeferredJoin.class).deferServing(() -> true, "");
        host(member, Keyed.ENTITIES, "lot");

        assertEquals("n1", clusters.await(sender(member, Keyed.ENTITIES, "bid").apply("key"), ofSeconds(3)));
        assertEquals("n1", clusters.await(member.request("n1", WHO, ""), ofSeconds(1)));
    }

    @Seeded(5)
    void lastHolderKeepsItsDataForABuiltMember(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(2).seed(seed).together());
        Gates start = beginStart(shards.clusters.cluster(1));
        shards.start(1);
        shards.start(0);
        start.openCalls();
        shards.clusters.run(ofSeconds(5));

        var _ = shards.clusters.cluster(0).leave();
        shards.maps.remove(0);
        shards.clusters.run(ofSeconds(4));
        start.openAll();

        shards.assertSettlesWithoutFaults(ofSeconds(5));
    }

    @Seeded(5)
    void lastHolderKeepsItsDataForAStartingMember(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(2).seed(seed).together());
        Gates start = beginStart(shards.clusters.cluster(1));
        shards.start(1);
        shards.start(0);
        shards.clusters.run(ofSeconds(5));
        assertEquals(Shards.COUNT, shards.held.get(0).size());

        var _ = shards.clusters.cluster(0).leave();
        shards.maps.remove(0);
        shards.clusters.run(ofSeconds(4));
        assertEquals(Set.of(), shards.held.get(1));
        start.openAll();

        shards.assertSettlesWithoutFaults(ofSeconds(5));
    }

    @Seeded(3)
    void callsByNameWaitInOrderForTheFirstGate(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(3).seed(seed).together().start();
        Gates start = beginStart(clusters.cluster(0));
        beginStart(clusters.cluster(1));
        List<String> handled = new ArrayList<>();
        clusters.cluster(0).onRequest(WHO, request -> {
            handled.add(request.payload());
            return "";
        });

        IntStream.range(0, 3).forEach(number -> {
            var _ = clusters.cluster(2).send("n0", WHO, "message " + number);
        });
        var request = clusters.cluster(2).request("n0", WHO, "request");
        var otherStart = clusters.cluster(1).request("n0", WHO, "request");
        clusters.run(ofSeconds(8));
        assertEquals(List.of(), handled);

        start.openCalls();
        clusters.await(CompletableFuture.allOf(request, otherStart), ofSeconds(1));
        clusters.run(ofMillis(100));
        handled.removeIf("request"::equals);
        assertEquals(List.of("message 0", "message 1", "message 2"), handled);
    }

    @Seeded
    void failedStartRefusesItsWaitingCallsAndStopsAtOnce(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(2).seed(seed).together().start();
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

    /** What a constructor can register. */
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

    static Stream<Arguments> callbacks() {
        return Stream.of(Callback.values())
                .flatMap(callback -> Stream.of(true, false)
                        .filter(ends -> ends || !callback.isListener())
                        .map(ends -> Arguments.of(callback, ends)));
    }

    @ParameterizedTest
    @MethodSource("callbacks")
    void listenerRunsAtOnceAndOtherWorkAtTheSecondGate(Callback callback, boolean startEnds) {
        try (SimulatedClusters clusters = together(3)) {
            Cluster member = clusters.cluster(0);
            Cluster finished = clusters.cluster(1);
            Callback.ON_ACQUIRE.register.accept(finished, () -> {});
            Gates start = beginStart(member);
            callback.register.accept(member, () -> run(member));
            clusters.run(ofMillis(100));
            var _ = CompletableFuture.allOf(
                    finished.state().map("flags", Codec.TEXT).put("surge", "on"),
                    finished.topic("news", Codec.TEXT).publish("hello"),
                    finished.services().register(Service.of("orders", 80)),
                    finished.leases().claim("import"),
                    clusters.cluster(2).leave());

            if (!callback.isListener()) {
                clusters.run(ofSeconds(60));
                start.openCalls();
                clusters.run(ofSeconds(60));
                assertEquals(Set.of(), ran);
            }
            if (startEnds) {
                if (!callback.isListener()) {
                    start.openAll();
                }
                clusters.await(() -> !ran.isEmpty(), ofSeconds(3));
            } else {
                clusters.await(member.leave(), ofSeconds(5));
                assertEquals(Set.of(), ran);
            }
        }
    }
}
