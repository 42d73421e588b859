package dev.hearsay.node.feature;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.GracefulLeave.WhenLate;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The one answer to "can this member take work?", and what follows it. */
class PublishedServingTest implements OneSeed {
    private static final Duration NEWS = ofSeconds(1);

    enum Reason {
        REFUSES_TRAFFIC,
        DRAINS_WITH_A_HANDLER,
        DRAINS_WITH_A_SERVER,
        STOPS_SLOWLY_WITHOUT_A_DRAIN;

        void befall(Cluster member) {
            switch (this) {
                case REFUSES_TRAFFIC -> member.lifecycle().acceptTraffic(false);
                case DRAINS_WITH_A_HANDLER -> member.onRequest("work", request -> new byte[0]);
                case DRAINS_WITH_A_SERVER -> member.onShutdown(() -> {});
                case STOPS_SLOWLY_WITHOUT_A_DRAIN -> member.gracefulLeave().drainPeriod(Duration.ZERO);
            }
            if (this == STOPS_SLOWLY_WITHOUT_A_DRAIN) {
                // A framework begins the shutdown, and takes its time.
                var _ = member.gracefulLeave().begin(WhenLate.WAIT);
            } else if (this != REFUSES_TRAFFIC) {
                var _ = member.leave();
            }
        }
    }

    private static ClusterMember seenBy(SimulatedClusters clusters, int observer, int member) {
        return clusters.cluster(observer).member(clusters.name(member)).orElseThrow();
    }

    private static List<String> providers(Cluster observer) {
        return observer.services().instances("ingest").stream()
                .map(ServiceInstance::member)
                .sorted()
                .toList();
    }

    private static void register(SimulatedClusters clusters) {
        clusters.clusters().forEach(each -> clusters.await(each.services().register(Service.of("ingest", 80)), NEWS));
        clusters.run(ofSeconds(5));
    }

    @ParameterizedTest
    @EnumSource
    void memberThatCannotTakeWorkSaysSo(Reason reason) {
        try (var clusters = SimulatedClusters.of(3).seed(seed()).together().start()) {
            assertTrue(seenBy(clusters, 0, 2).serving());

            reason.befall(clusters.cluster(2));
            clusters.run(NEWS);

            assertTrue(seenBy(clusters, 0, 2).status().live());
            assertFalse(seenBy(clusters, 0, 2).serving());
            assertFalse(clusters.cluster(2).self().serving());
        }
    }

    @Seeded(5)
    void newcomerServesOnlyOnceItIsReady(long seed) {
        try (var clusters = SimulatedClusters.of(3).seed(seed).seeds(0, 1).start()) {
            clusters.run(ofSeconds(20)).await(clusters.terminate(2), ofSeconds(30));
            clusters.run(ofSeconds(5));
            List<String> heard = new ArrayList<>();
            clusters.cluster(0)
                    .listen(event ->
                            heard.add(event.kind() + " " + event.member().serving()));

            Cluster newcomer = clusters.restart(2);
            clusters.await(newcomer.ready(), ofSeconds(30));

            assertTrue(newcomer.self().serving());
            clusters.run(NEWS);
            assertEquals(List.of("JOINED false", "UPDATED true"), heard);
        }
    }

    @Seeded
    void changeOfTagsKeepsTheFactAndEachChangeIsOneEvent(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(2).seed(seed).together().start();
        List<MemberEvent> heard = new ArrayList<>();
        clusters.cluster(0).listen(heard::add);
        Cluster member = clusters.cluster(1);

        member.lifecycle().acceptTraffic(false);
        clusters.run(NEWS).await(member.tags(Map.of("role", "ingest")), NEWS);
        clusters.run(NEWS);
        member.lifecycle().acceptTraffic(true);
        clusters.run(NEWS);

        assertEquals(
                List.of(false, false, true),
                heard.stream().map(event -> event.member().serving()).toList());
    }

    @Seeded(5)
    void servicesFollowItButPartitionsAmongAServiceDoNot(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(3).seed(seed).together().start();
        register(clusters);
        Partitions ring =
                clusters.cluster(0).partitions().amongService("ingest").build();
        clusters.run(NEWS);
        List<Object> moves = new ArrayList<>();
        ring.listen(moves::add);

        clusters.cluster(2).lifecycle().acceptTraffic(false);
        clusters.run(NEWS);
        assertEquals(List.of("n0", "n1"), providers(clusters.cluster(0)));
        assertEquals(List.of("n0", "n1"), providers(clusters.cluster(2)));
        assertEquals(3, clusters.cluster(0).services().allInstances("ingest").size());

        clusters.cluster(2).lifecycle().acceptTraffic(true);
        clusters.run(ofMillis(500));
        assertEquals(List.of("n0", "n1", "n2"), providers(clusters.cluster(0)));
        assertEquals(List.of(), moves);
    }

    /** Sends a request every 10 ms to the owner of a key that n3 had, and returns the failures. */
    private static List<String> failuresWhileRouting(SimulatedClusters clusters, Partitions ring, Runnable change) {
        String key = IntStream.range(0, 99)
                .mapToObj(i -> "k" + i)
                .filter(each -> ring.owner(each).equals("n3"))
                .findFirst()
                .orElseThrow();
        change.run();
        List<String> failures = new ArrayList<>();
        for (int i = 0; i < 1000; i++, clusters.run(ofMillis(10))) {
            var _ = clusters.cluster(0)
                    .request(ring.owner(key), "work", new byte[0])
                    .whenComplete((reply, failure) -> {
                        if (failure != null) {
                            failures.add(failure.toString());
                        }
                    });
        }
        clusters.run(ofSeconds(11));
        return failures;
    }

    private static void serve(Cluster member) {
        member.onRequest("work", request -> new byte[0]);
    }

    @Seeded(5)
    void leavingOwnerRefusesNoRoutedRequest(long seed) {
        try (var clusters =
                SimulatedClusters.of(4).seed(seed).loss(0.02).together().start()) {
            clusters.clusters().forEach(PublishedServingTest::serve);
            Partitions ring = clusters.cluster(0).partitions().amongServing().build();
            clusters.cluster(3).onRequestAsync(RequestType.of("slow"), request -> {
                CompletableFuture<byte[]> done = new CompletableFuture<>();
                clusters.after(ofSeconds(7), () -> done.complete(new byte[0]));
                return done;
            });
            var _ = clusters.cluster(1).request("n3", "slow", new byte[0]);
            clusters.run(NEWS);

            assertEquals(List.of(), failuresWhileRouting(clusters, ring, () -> {
                var _ = clusters.terminate(3);
            }));
        }
    }

    @Seeded(5)
    void startingOwnerGetsRequestsOnlyOnceItAcceptsThem(long seed) {
        try (var clusters = SimulatedClusters.of(4).seed(seed).seeds(0, 1).start()) {
            clusters.run(ofSeconds(20)).clusters().forEach(PublishedServingTest::serve);
            Partitions ring = clusters.cluster(0).partitions().amongServing().build();

            List<String> failures = failuresWhileRouting(clusters, ring, () -> {
                clusters.await(clusters.terminate(3), ofSeconds(30));
                Cluster next = clusters.restart(3);
                next.lifecycle().acceptTraffic(false);
                clusters.after(ofSeconds(3), () -> {
                    serve(next);
                    next.lifecycle().acceptTraffic(true);
                });
            });

            assertEquals(List.of(), failures);
            assertEquals(4, ring.map().members().size());
        }
    }

    @Seeded
    void mapKeepsAllIfNoneOfItsOwnMembersServes(long seed) {
        try (var clusters = SimulatedClusters.of(3)
                .seed(seed)
                .tags(i -> Map.of("role", i == 0 ? "caller" : "ingest"))
                .together()
                .start()) {
            Partitions ring = clusters.cluster(0)
                    .partitions()
                    .among("role", "ingest")
                    .amongServing()
                    .build();

            clusters.cluster(1).lifecycle().acceptTraffic(false);
            clusters.run(NEWS);
            assertEquals(List.of("n2"), ring.map().members());

            clusters.cluster(2).lifecycle().acceptTraffic(false);
            clusters.run(NEWS);
            assertEquals(List.of("n1", "n2"), ring.map().members());
        }
    }

    @Seeded
    void mapWithDataCannotFollowIt(long seed) {
        SimulatedClusters clusters = SimulatedClusters.of(1).seed(seed).start();
        for (Partitions.Builder withData : List.of(
                clusters.cluster(0).partitions().replicas(3).noLoadLimit(),
                clusters.cluster(0).partitions().onAcquireWithoutData(partition -> {}))) {
            assertThrows(IllegalArgumentException.class, withData.amongServing()::build);
        }
    }
}
