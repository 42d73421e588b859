package dev.hearsay.node.service;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.Conditions;
import dev.hearsay.api.service.Prefer;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.api.service.Services;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Four zones of five members. Three are in one region, and the fourth shares only its name with the first. */
class ZoneLookUpsTest implements OneSeed {
    private static final int CALLS = 900;

    private final SimulatedClusters pool = SimulatedClusters.of(20)
            .seed(seed())
            .together()
            .tags(node -> Map.of("region", node < 15 ? "eu" : "us", "zone", "z" + node / 5 % 3))
            .start();

    @Test
    void evenZonesKeepAllCallsFromTheFirstLookUp() {
        offer(Prefer.ZONE, 2, 2, 2, 2);
        for (int node = 0; node < pool.size(); node++) {
            assertEquals(Set.of(node / 5), zonesCalledBy(node));
        }
        assertEquals(8, at(0).instances("web").size());
    }

    @Test
    void withoutAPreferenceOnlyNearestStaysInTheZone() {
        offer(Prefer.NONE, 2, 2, 2, 2);
        assertEquals(Set.of(0, 1, 2, 3), zonesCalledBy(4));
        for (int node = 0; node < pool.size(); node++) {
            assertEquals(
                    node / 5,
                    zone(pool.await(at(node).nearest("web"), ofSeconds(1)).orElseThrow()));
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 4, 4", "0, 1, 5", "2, 3, 4", "1, 1, 5"})
    void aSmallZoneSpillsUntilAllInstancesHaveTheSameLoad(int first, int second, int third) {
        offer(Prefer.ZONE, first, second, third, 5);
        double mean = 15.0 * CALLS / (first + second + third);
        assertEquals(1, busiest(node -> at(node).roundRobin("web").orElseThrow()) / mean, 0.01);
        assertEquals(1, busiest(node -> at(node).random("web").orElseThrow()) / mean, 0.1);
        AtomicInteger turn = new AtomicInteger();
        assertEquals(
                1,
                busiest(node -> {
                            List<ServiceInstance> some = at(node).candidates("web");
                            return some.get(turn.incrementAndGet() % some.size());
                        })
                        / mean,
                0.1);
        assertEquals(Set.of(2), zonesCalledBy(14));
    }

    @Test
    void callsMoveWithinASecondWhenAZonesLastInstanceIsKilled() {
        offer(Prefer.ZONE, 1, 1, 1, 1);
        Duration took =
                pool.run(ofSeconds(30)).crash(0).await(() -> zonesCalledBy(4).equals(Set.of(1, 2)), ofSeconds(1));
        System.out.println("worst wait for another zone: " + took.toMillis() + " ms");
    }

    @Test
    void callsLeaveTheRegionOnlyWhenItHasNoHealthyInstance() {
        offer(Prefer.REGION, 1, 1, 0, 5);
        assertEquals(Set.of(0, 1), zonesCalledBy(4));
        IntStream.of(0, 5).forEach(node -> await(at(node).beginMaintenance("web", "")));
        assertEquals(Set.of(3), zonesCalledBy(4));
    }

    @Test
    void aMemberFollowsItsTagsAndReportsAMissingOne() {
        offer(Prefer.ZONE, 1, 1, 1, 1);
        assertEquals(Set.of(0), zonesCalledBy(4));
        Conditions conditions = pool.cluster(4).conditions();
        await(pool.cluster(4).tags(Map.of()));
        assertEquals(Set.of(0, 1, 2, 3), zonesCalledBy(4));
        assertEquals("zone_unknown", conditions.current().get(0).name());

        await(pool.cluster(4).tags(Map.of("region", "EU", "zone", "Z1")));
        assertEquals(Set.of(1), zonesCalledBy(4));
        assertEquals(List.of(), conditions.current());
    }

    /** A word is a member: caller, server or voter, then its zone, then r if it has the tag region. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "ca cb sa sa sb sb sb sb vc",
                "car cbr ccr sar sa sa sb sb sb sc sc sc",
                "ca cb cc sa sar sar sbr sbr sbr scr scr scr",
                "ca cb cc sa s s s s s"
            })
    void loadStaysEvenWhileTagsAreAddedAndBesideIdleMembers(String layout) {
        String[] words = layout.split(" ", -1);
        SimulatedClusters mixed = SimulatedClusters.of(words.length)
                .seed(seed())
                .together()
                .tags(node -> Map.of(
                        "zone",
                        words[node].substring(1).replace("r", ""),
                        "region",
                        words[node].endsWith("r") ? "eu" : ""))
                .start();
        Map<String, Integer> load = new TreeMap<>();
        for (int node = 0; node < words.length; node++) {
            mixed.cluster(node).services().prefer(Prefer.ZONE);
            if (words[node].startsWith("s")) {
                mixed.await(mixed.cluster(node).services().register(Service.of("web", 80)), ofSeconds(5));
                load.put(mixed.name(node), 0);
            }
        }
        mixed.run(ofSeconds(3));
        for (int call = 0; words[call / CALLS].startsWith("c"); call++) {
            load.merge(
                    mixed.cluster(call / CALLS)
                            .services()
                            .roundRobin("web")
                            .orElseThrow()
                            .member(),
                    1,
                    Integer::sum);
        }
        assertEquals(1, (double) Collections.min(load.values()) / Collections.max(load.values()), 0.02, load::toString);
    }

    private void offer(Prefer scope, int... instances) {
        for (int node = 0; node < pool.size(); node++) {
            at(node).prefer(scope);
            if (node % 5 < instances[node / 5]) {
                var _ = at(node).register(Service.of("web", node + 1));
            }
        }
        pool.run(ofSeconds(1));
    }

    private void await(CompletableFuture<?> change) {
        pool.run(ofSeconds(1)).await(change, Duration.ZERO);
    }

    private int busiest(IntFunction<ServiceInstance> pick) {
        int[] load = new int[15];
        for (int call = 0; call < load.length * CALLS; call++) {
            load[pick.apply(call / CALLS).port() - 1]++;
        }
        return IntStream.of(load).max().orElseThrow();
    }

    private Set<Integer> zonesCalledBy(int node) {
        return IntStream.range(0, 100)
                .mapToObj(call -> call % 2 == 0 ? at(node).roundRobin("web") : at(node).random("web"))
                .map(found -> zone(found.orElseThrow()))
                .collect(Collectors.toSet());
    }

    private static int zone(ServiceInstance instance) {
        return (instance.port() - 1) / 5;
    }

    private Services at(int node) {
        return pool.cluster(node).services();
    }
}
