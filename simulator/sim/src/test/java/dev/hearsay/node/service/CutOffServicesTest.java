package dev.hearsay.node.service;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.api.service.Services;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What n0 finds when it has lost all other members. */
class CutOffServicesTest implements OneSeed {
    private SimulatedClusters pool;
    private Services caller;

    private void start(int size, long seed, int... providers) {
        pool = SimulatedClusters.of(size).seed(seed).together().start();
        caller = pool.cluster(0).services();
        for (int provider : providers) {
            pool.await(pool.cluster(provider).services().register(Service.of("web", 80)), ofSeconds(1));
        }
        pool.run(ofSeconds(5));
    }

    @AfterEach
    void stop() {
        pool.close();
    }

    private static List<String> members(List<ServiceInstance> instances) {
        return instances.stream().map(ServiceInstance::member).toList();
    }

    private List<String> found() {
        return members(caller.instances("web"));
    }

    @Seeded
    @ParameterizedTest
    @CsvSource({"3, 6", "4, 2", "8, 1"})
    void aWatcherNeverHearsAnEmptyListFromTheCutToItsEnd(int size, int runs, RandomSeeds seeds) {
        for (long seed : seeds.withCount(runs)) {
            start(size, seed, 1);
            List<List<String>> heard = new ArrayList<>();
            caller.watch("web", instances -> heard.add(members(instances)));

            pool.isolate(0).run(ofMinutes(5));
            assertEquals(List.of("web"), caller.names());
            assertEquals("n1", caller.roundRobin("web").orElseThrow().member());
            assertEquals("n1", caller.random("web").orElseThrow().member());
            assertEquals(List.of("n1"), members(caller.candidates("web")));
            assertEquals(List.of(), caller.allInstances("web"));

            pool.heal().run(ofMinutes(3));
            assertEquals(List.of("n1"), members(caller.allInstances("web")));
            assertEquals(List.of(List.of("n1")), heard);
        }
    }

    @Test
    void callsDoNotGatherOnTheMemberThatFailsLast() {
        start(6, seed(), IntStream.range(1, 6).toArray());
        List<Integer> sizes = new ArrayList<>();
        caller.watch("web", instances -> sizes.add(instances.size()));
        pool.isolate(0).run(ofMinutes(5));
        assertEquals(List.of(5), sizes);
    }

    @Test
    void anOwnHealthyInstanceGetsAllCalls() {
        start(3, seed(), 0, 1, 2);
        pool.isolate(0).run(ofMinutes(1));
        assertEquals(List.of("n0"), found());
        pool.await(caller.beginMaintenance("web", ""), ofSeconds(1));
        assertEquals(List.of("n1", "n2"), found());
    }

    @Test
    void crashIsNotDoubtedBecauseTheLastOtherMemberLeaves() {
        start(3, seed(), 1);
        pool.crash(1).run(ofSeconds(1));
        pool.await(pool.terminate(2), ofSeconds(30));
        pool.run(ofMinutes(1));
        assertEquals(List.of(), found());
        assertEquals(
                List.of(),
                pool.cluster(0).feature(NodeServices.class).discover("web", any -> true).stream()
                        .filter(instance -> instance.status() == HealthStatus.PASSING)
                        .toList());
    }

    @Seeded
    @ParameterizedTest
    @CsvSource({"3, 3", "4, 3"})
    void aForcedLeaveIsNoSignOfContact(int size, int runs, RandomSeeds seeds) {
        for (long seed : seeds.withCount(runs)) {
            start(size, seed, 1);
            pool.isolate(0);
            pool.await(() -> !caller.allInstances("web").iterator().hasNext(), ofMinutes(1));
            var _ = pool.cluster(0).forceLeave("n2", false);
            pool.run(ofMinutes(2));
            assertEquals(List.of("n1"), found());
        }
    }

    @Test
    void anEarlierFailureIsNotDoubted() {
        start(4, seed(), 1, 2);
        pool.crash(1).run(ofMinutes(1)).isolate(0).run(ofMinutes(2));
        assertEquals(List.of("n2"), found());
    }

    @Test
    void aMemberThatDiedDuringTheCutIsDroppedAfterIt() {
        start(4, seed(), 1);
        pool.isolate(0).run(ofMinutes(2)).crash(1).run(ofMinutes(1));
        assertEquals(List.of("n1"), found());
        pool.heal().run(ofMinutes(3));
        assertEquals(List.of(), found());
        assertEquals(List.of(), caller.names());
    }

    @Test
    void aForcedLeaveEndsTheDoubt() {
        start(3, seed(), 1);
        pool.powerOff(1).powerOff(2).run(ofMinutes(1));
        assertFalse(found().isEmpty());
        pool.await(pool.cluster(0).forceLeave("n1", false), ofSeconds(30));
        assertEquals(List.of(), found());
    }

    @Test
    void theSurvivorOfAPairTakesTheFailureForReal() {
        start(2, seed(), 1);
        pool.crash(1).run(ofSeconds(30));
        assertTrue(caller.roundRobin("web").isEmpty());
    }
}
