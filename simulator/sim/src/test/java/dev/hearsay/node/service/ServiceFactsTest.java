package dev.hearsay.node.service;

import static dev.hearsay.api.service.HealthStatus.CRITICAL;
import static dev.hearsay.api.service.HealthStatus.PASSING;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateType;
import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.service.Services;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateOverrun;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Services within the leases and limits of shared state. n1 offers one. */
class ServiceFactsTest implements OneSeed {
    private SimulatedClusters pool;
    private Services services;
    private State state;

    private void start(Consumer<StateConfig.Changes> changes) {
        pool = SimulatedClusters.of(3)
                .seed(seed())
                .state(StateConfig.DEFAULTS.with(changes))
                .together()
                .start();
        services = pool.cluster(1).services();
        state = pool.cluster(1).state();
        assertNull(failure(
                services.register(Service.of("web", 80), Check.ttl(ofHours(9)).withInitialStatus(PASSING))));
        pool.await(() -> allList(1), ofSeconds(5));
    }

    private Throwable failure(CompletableFuture<?> change) {
        return pool.await(change.handle((value, failure) -> failure), ofSeconds(1));
    }

    private boolean allList(int healthy) {
        return pool.clusters().stream()
                .allMatch(member -> member.services().instances("web").size() == healthy);
    }

    @Test
    void aServiceOutlivesItsLeaseWithoutAGap() {
        start(config -> config.leaseNanos = ofMinutes(1).toNanos());
        List<Set<String>> changes = new ArrayList<>();
        pool.clusters().forEach(member -> member.services().watchAll(changes::add));
        pool.run(ofMinutes(4));
        assertEquals(List.of(), changes);
        assertTrue(allList(1));
    }

    @Test
    void aServiceReturnsAfterAPauseOrPartitionLongerThanItsLease() {
        start(config -> config.leaseNanos = ofMinutes(1).toNanos());
        for (int member : List.of(1, 0)) {
            pool.pause(member).run(ofMinutes(3)).resume(member).run(ofMinutes(2));
            assertTrue(allList(1), "after the pause of n" + member);
        }
        pool.isolate(1).run(ofMinutes(3)).heal().await(() -> allList(1), ofMinutes(2));
    }

    @Test
    void aStatusIsAnnouncedAfterAnOverrun() {
        start(config -> config.maxBacklogBytes = 1000);
        var _ = state.fact("large", new byte[5000]);
        CompletableFuture<Void> report = services.report("service:web", CRITICAL, "down");
        assertInstanceOf(StateOverrun.class, failure(state.fact("next", new byte[1])));
        assertNull(failure(report));
        pool.await(() -> allList(0), ofSeconds(5));
    }

    @Test
    void aCriticalServiceGetsNoCallsThoughItsStatusDoesNotFit() {
        start(config -> config.maxBytes = 4000);
        State.SharedMap<byte[]> filler = state.map("filler", Codec.BYTES);
        int bytes = 4000;
        while (failure(filler.put("key", new byte[bytes])) != null) {
            bytes -= 50;
        }
        assertNull(failure(services.report("service:web", CRITICAL, "x".repeat(500))));
        pool.await(() -> allList(0), ofSeconds(5));
        assertNull(failure(filler.remove("key")));
        pool.run(ofSeconds(5));
        assertEquals(
                CRITICAL, pool.cluster(0).services().allInstances("web").get(0).status());
    }

    @Test
    void applicationsCannotWriteTheFactsOfServices() {
        start(config -> {});
        for (String key : List.of("hearsay.service/web", "hearsay.service/", "hearsay.services")) {
            assertInstanceOf(IllegalArgumentException.class, failure(state.fact(key, new byte[1])));
            assertInstanceOf(IllegalArgumentException.class, failure(state.removeFact(key)));
        }
        assertTrue(allList(1));
    }

    @Test
    void applicationsDoNotSeeTheFactsOfServices() {
        start(config -> {});
        List<StateChange> changes = new ArrayList<>();
        state.watch(changes::add);
        assertNull(failure(services.beginMaintenance("web", "")));
        pool.run(ofSeconds(1));
        assertEquals(List.of(), changes);
        assertEquals(Map.of(), state.snapshot().facts("n1"));
        assertEquals(Set.of(), state.snapshot().names(StateType.FACT));
        assertEquals(List.of(), state.snapshot().page(StateType.FACT, "n1", Bytes.EMPTY, null, 10));
        assertEquals(0, state.snapshot().size());
    }
}
