package dev.hearsay.node.service;

import static dev.hearsay.api.service.HealthStatus.CRITICAL;
import static dev.hearsay.api.service.HealthStatus.PASSING;
import static dev.hearsay.api.service.HealthStatus.WARNING;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.CheckState;
import dev.hearsay.api.service.Registration;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.api.service.Services;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Services in virtual time. Members offer them, and n0 looks them up. */
class ServicesTest implements OneSeed {
    private static final Service WEB = Service.of("web", 8080);

    private final SimulatedClusters pool =
            SimulatedClusters.of(4).seed(seed()).together().start();

    private Services at(int member) {
        return pool.cluster(member).services();
    }

    /** Waits for a change, and until all have heard of it. */
    private <T> T spread(CompletableFuture<T> change) {
        T result = pool.await(change, ofSeconds(1));
        pool.run(ofMillis(100));
        return result;
    }

    private String refusal(Class<? extends Throwable> type, CompletableFuture<?> change) {
        return assertInstanceOf(type, spread(change.handle((value, failure) -> failure)))
                .getMessage();
    }

    private List<String> healthy() {
        return at(0).instances("web").stream().map(ServiceInstance::member).toList();
    }

    private CheckState check() {
        return at(0).allInstances("web").get(0).checks().get(1);
    }

    @Test
    void othersSeeARegistrationWholeAndInAnyLetterCase() {
        Service service = Service.of("Web", 443)
                .withId("wéb/1")
                .withAddress("[fd00::1]")
                .withTags("v1", "")
                .withMeta(Map.of("zone", "東"))
                .withWeights(65_535, 0);
        spread(at(1).register(service));
        assertEquals(service, at(0).instances("WEB").get(0).service());
        assertEquals("[fd00::1]:443", at(0).instancesOn("n1").get(0).authority());
        assertEquals(List.of("Web"), at(0).names());
        assertTrue(spread(at(1).deregister("wéb/1")));
        assertFalse(spread(at(1).deregister("wéb/1")));
        assertEquals(List.of(), at(0).names());
    }

    @Test
    void aServiceEndsWithItsProcessAndDoesNotReturnWithTheNext() {
        spread(at(1).register(WEB));
        pool.run(ofSeconds(60)).crash(1).await(() -> at(0).names().isEmpty(), ofSeconds(10));
        List<List<ServiceInstance>> heard = new ArrayList<>();
        at(0).watch("web", heard::add);
        spread(pool.restart(1).join("n0"));
        pool.run(ofSeconds(30));
        assertEquals(List.of(List.of()), heard);
    }

    @Test
    void aNewcomerHasTheCatalogRightAfterItsJoin() {
        spread(at(1).register(WEB));
        pool.crash(0).run(ofSeconds(60));
        pool.restart(0);
        spread(at(0).register(WEB));
        pool.run(ofSeconds(3));
        spread(pool.cluster(0).join("n2"));
        assertEquals(List.of("n0", "n1"), healthy());
        assertEquals(2, at(3).instances("web").size());
    }

    @Test
    void aServiceReturnsWhenAPartitionHeals() {
        spread(at(1).register(WEB));
        pool.isolate(1).await(() -> healthy().isEmpty(), ofSeconds(30));
        pool.heal().await(() -> healthy().equals(List.of("n1")), ofSeconds(90));
    }

    @Test
    void aMemberThatLeavesOrRestartsGetsNoMoreCalls() {
        spread(at(1).register(WEB));
        spread(at(2).register(WEB));
        var _ = CompletableFuture.allOf(pool.cluster(1).leave(), pool.cluster(2).announceRestart(ofSeconds(30)));
        pool.run(ofMillis(100));
        pool.clusters()
                .forEach(member -> assertEquals(List.of(), member.services().instances("web"), member.toString()));
    }

    @Test
    void instancesFollowTheTagsOfTheirMember() {
        spread(at(1).register(WEB));
        spread(pool.cluster(1).tags(Map.of("zone", "b")));
        assertEquals(Map.of("zone", "b"), at(0).instances("web").get(0).memberTags());
        assertEquals(at(0).instances("web"), at(1).instances("web"));
    }

    @Test
    void aTtlCheckExpiresAndThenDeregistersItsService() {
        spread(at(1).register(WEB, Check.ttl(ofSeconds(5)).withDeregisterAfter(ofSeconds(10))));
        assertEquals(CRITICAL, check().status());
        for (int i = 0; i < 4; i++) {
            spread(at(1).report("service:web", PASSING, "fine"));
            pool.run(ofSeconds(4));
            assertEquals(List.of("n1"), healthy());
        }
        pool.run(ofSeconds(10));
        assertEquals("TTL expired", check().output());
        pool.run(ofSeconds(2));
        assertEquals(List.of(), at(0).names());
        assertEquals(List.of(), at(1).localChecks());
    }

    @Test
    void onlyAChangedStatusIsGossipedAndItsOutputIsCut() {
        Check ttl = Check.ttl(ofSeconds(60));
        spread(at(1).register(WEB, ttl));
        spread(at(1).report("service:web", WARNING, "é".repeat(600)));
        spread(at(1).report("service:web", WARNING, "later"));
        spread(at(1).register(WEB, ttl));
        assertEquals("é".repeat(254) + "...", check().output());
        assertEquals("later", at(1).localChecks().get(0).output());
        pool.run(ofSeconds(2));
        assertEquals("4", pool.cluster(1).state().stats().get("writes"), "process, incarnation, registration, status");
    }

    @Test
    void registeringAgainKeepsStatusAndMaintenance() {
        spread(at(1).register(WEB, Check.ttl(ofSeconds(60))));
        spread(at(1).report("service:web", PASSING, ""));
        spread(at(1).beginMaintenance("web", "upgrade"));
        spread(at(1).register(WEB.withTags("v2"), Check.ttl(ofSeconds(30))));
        assertEquals(List.of(), healthy());
        spread(at(1).endMaintenance("web"));
        assertEquals(List.of("n1"), healthy());
    }

    @Test
    void aCheckOfTheMemberCountsForAllItsServices() {
        spread(at(1).addCheck(Services.WHOLE_MEMBER, Check.ttl(ofSeconds(60)).withName("disk")));
        assertEquals(
                List.of("serfHealth", "disk"),
                at(0).memberChecks("n1").stream().map(CheckState::id).toList());
        spread(at(1).register(WEB));
        assertEquals(List.of(), healthy());
        assertTrue(spread(at(1).removeCheck("disk")));
        assertEquals(List.of("n1"), healthy());
    }

    @Test
    void picksFollowTheWeights() {
        assertEquals(Optional.empty(), at(0).roundRobin("web"));
        spread(at(1).register(WEB.withWeights(30, 0)));
        spread(at(2).register(WEB.withWeights(50, 0), Check.ttl(ofSeconds(60)).withInitialStatus(WARNING)));
        spread(at(3).register(WEB.withWeights(10, 0)));
        assertEquals(Map.of("n1", 3, "n3", 1), picks(4, () -> at(0).roundRobin("web")));
        Map<String, Integer> random = picks(4000, () -> at(0).random("web"));
        assertEquals(Set.of("n1", "n3"), random.keySet());
        assertEquals(1000.0, random.get("n3").doubleValue(), 100);
    }

    private static Map<String, Integer> picks(int count, Supplier<Optional<ServiceInstance>> pick) {
        Map<String, Integer> counts = new TreeMap<>();
        Stream.generate(pick)
                .limit(count)
                .forEach(each -> counts.merge(each.orElseThrow().member(), 1, Integer::sum));
        return counts;
    }

    @Test
    void theNearestHasTheShortestRoundTrip() {
        IntStream.of(1, 2, 3).forEach(member -> spread(at(member).register(WEB)));
        pool.run(ofSeconds(60));
        Optional<String> expected = Stream.of("n1", "n2", "n3")
                .min(Comparator.comparing(name -> pool.await(pool.cluster(0).roundTrip("n0", name), ofSeconds(1))
                        .orElseThrow()));
        assertEquals(expected, spread(at(0).nearest("web")).map(ServiceInstance::member));
        assertEquals("n3", spread(at(3).nearest("web")).orElseThrow().member());
    }

    @Test
    void watchersHearWhatConcernsThemUntilTheyAreClosed() {
        List<Integer> sizes = new ArrayList<>();
        List<Set<String>> names = new ArrayList<>();
        Cluster.Subscription watch = at(0).watch("Web", instances -> sizes.add(instances.size()));
        at(0).watchAll(names::add);
        spread(at(1).register(WEB));
        spread(at(2).register(Service.of("db", 1)));
        spread(at(1).register(Service.of("shop", 1).withId("web")));
        watch.close();
        spread(at(3).register(WEB));
        assertEquals(List.of(0, 1, 0), sizes);
        assertEquals(List.of(Set.of("web"), Set.of("db"), Set.of("shop", "web"), Set.of("web")), names);
    }

    @Test
    void aRefusedChangeNamesItsRuleAndHasNoEffect() {
        Check tcp = Check.tcp("localhost", 80).withId("port");
        spread(at(1).register(WEB, tcp));
        List<Registration> before = at(1).registrations();
        assertEquals(
                "check id 'port' belongs to service 'web': choose another",
                refusal(IllegalArgumentException.class, at(1).register(Service.of("db", 1), tcp)));
        assertEquals(
                "check 'port' has the type tcp: only a TTL check takes reports",
                refusal(IllegalArgumentException.class, at(1).report("port", PASSING, "")));
        assertEquals(
                "this member has no service with the id 'db'",
                refusal(NoSuchElementException.class, at(1).beginMaintenance("db", "")));
        Service huge = WEB.withTags(Collections.nCopies(100, "x".repeat(1000)).toArray(String[]::new));
        assertTrue(refusal(IllegalArgumentException.class, at(1).register(huge)).contains("at most 65536"));
        assertEquals(before, at(1).registrations());
        assertEquals(List.of("n1"), healthy());
    }

    @Seeded(10)
    void afterFaultsAllListExactlyWhatIsRegistered(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(5).seed(seed).loss(0.05).start();
        clusters.joinAll(ofSeconds(60));
        Random random = new Random(seed);
        for (int step = 0; step < 60; step++) {
            int member = random.nextInt(5);
            Services services = clusters.cluster(member).services();
            String id = "web-" + random.nextInt(3);
            switch (random.nextInt(10)) {
                case 0 -> clusters.crash(member).restart(member).seeds(Seeds.of("n0", "n1", "n2"));
                case 1 -> clusters.isolate(member);
                case 2 -> clusters.heal();
                case 3, 4 -> clusters.await(services.deregister(id), ofSeconds(1));
                default ->
                    clusters.await(services.register(Service.of("web", step).withId(id)), ofSeconds(1));
            }
            clusters.run(ofMillis(random.nextInt(2000)));
        }
        List<Service> registered = clusters.clusters().stream()
                .flatMap(member -> member.services().registrations().stream())
                .map(Registration::service)
                .toList();
        clusters.heal()
                .await(
                        () -> clusters.clusters().stream()
                                .allMatch(member -> registered.equals(member.services().instances("web").stream()
                                        .map(ServiceInstance::service)
                                        .toList())),
                        Duration.ofMinutes(10));
    }
}
