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
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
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

    private static Cluster.Subscription beginStart(Cluster member) {
        return member.feature(DeferredJoin.class).deferServing();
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
        return kind == Keyed.PARTITIONS ? builder : builder.amongHolders();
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

                assertFalse(servers(clusters, keys.get(0), ofSeconds(1)).isEmpty());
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

    @SimulatedTest(nodes = 1, seeds = 1)
    void jobsAndLeadersWaitForTheEndOfTheStart(SimulatedClustersBuilder builder) {
        SimulatedClusters clusters = builder.start();
        Cluster member = clusters.cluster(0);
        Cluster.Subscription start = beginStart(member);
        member.leases().withClaims().every("report", Duration.ofHours(1), claim -> ran.add("job"));
        member.leases().withClaims().lead("billing", claim -> ran.add("leader"));
        clusters.run(SLOW_BEAN);
        assertEquals(Set.of(), ran);

        start.close();

        clusters.await(() -> ran.size() == 2, ofSeconds(5));
    }
}
