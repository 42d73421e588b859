package dev.hearsay.node.condition;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.Condition;
import dev.hearsay.api.PoolReport;
import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.service.Services;
import dev.hearsay.core.Config;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Conditions that must outlast what has shown their cause. */
class LastingConditionsTest implements OneSeed {
    private static List<String> conditions(SimulatedClusters pool, int member) {
        return pool.cluster(member).conditions().current().stream()
                .map(Condition::name)
                .toList();
    }

    @Test
    void keysFromAnOldStateFileAreReportedUntilTheDoctorHasShownThem() {
        try (SimulatedClusters pool = SimulatedClusters.of(3)
                .seed(seed())
                .config(Config.lan().toBuilder().reapFailedAfter(ofSeconds(60)).build())
                .state(StateConfig.DEFAULTS.with(
                        state -> state.graceNanos = ofSeconds(60).toNanos()))
                .durable()
                .together()
                .start()) {
            var routes = pool.cluster(0).state().map("routes", Codec.TEXT);
            pool.await(routes.put("retired", "yes"), ofSeconds(1));
            pool.run(ofSeconds(61)).crash(2).run(ofSeconds(30));
            pool.await(routes.remove("retired"), ofSeconds(1));
            pool.run(ofMinutes(15));

            pool.await(pool.restart(2).join("n0"), ofSeconds(10));
            pool.run(ofMinutes(30));

            PoolReport report = pool.await(pool.cluster(2).conditions().examinePool(), ofSeconds(10));
            assertFalse(report.healthy());
            for (PoolReport.Finding finding : report.conditions()) {
                assertEquals("entries_set_aside", finding.name());
                assertTrue(finding.detail().contains("'retired' in map 'routes'"), finding.detail());
            }
            assertEquals(List.of("entries_set_aside"), conditions(pool, 2));
            assertEquals(List.of(), conditions(pool.run(ofMinutes(4)), 2));
        }
    }

    @Test
    void aStatusThatDoesNotFitIsReportedUntilThereIsRoom() {
        try (SimulatedClusters pool = SimulatedClusters.of(1)
                .seed(seed())
                .state(StateConfig.DEFAULTS.with(state -> state.maxBytes = 200_000))
                .start()) {
            Services services = pool.cluster(0).services();
            pool.await(services.register(Service.of("web", 80), Check.ttl(ofHours(1))), ofSeconds(1));
            // Only other services can take the room of a service's status.
            int count = 0;
            for (int bytes : List.of(1000, 10)) {
                Service filler = Service.of("filler", 80).withTags("x".repeat(bytes));
                while (pool.await(
                        services.register(filler.withId("f" + count++)).handle((done, full) -> full == null),
                        ofSeconds(1))) {
                    pool.run(ofSeconds(1));
                }
            }
            pool.await(services.report("service:web", HealthStatus.PASSING, "x".repeat(500)), ofSeconds(1));
            assertTrue(conditions(pool.run(ofMinutes(5)), 0).contains("services_stale"));

            pool.await(services.deregister("f0"), ofSeconds(1));
            assertFalse(conditions(pool.run(ofMinutes(4)), 0).contains("services_stale"));
            assertEquals(1, services.instances("web").size());
        }
    }

    @Test
    void aWrongClockStaysReportedWhileNoOtherCanBeCompared() {
        try (SimulatedClusters pool =
                SimulatedClusters.of(3).seed(seed()).together().start()) {
            pool.await(pool.cluster(1).state().map("m", Codec.TEXT).put("k", "v"), ofSeconds(1));
            pool.setClock(0, ofHours(-3)).await(() -> conditions(pool, 0).contains("clock_off"), ofMinutes(2));

            pool.isolate(0).run(ofMinutes(3));
            assertTrue(conditions(pool, 0).contains("clock_off"));

            pool.setClock(0, ofHours(0)).heal().await(() -> conditions(pool, 0).isEmpty(), ofMinutes(5));
        }
    }
}
