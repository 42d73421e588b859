package dev.hearsay.spring.actuator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.spring.Contexts;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class ActuatorTest {
    private final ApplicationContextRunner runner = Contexts.runner(HearsayActuatorAutoConfiguration.class);

    @Test
    void a_lonely_node_is_up_and_a_stopped_one_is_down() {
        runner.run(context -> {
            HealthIndicator indicator = context.getBean(HealthIndicator.class);
            assertEquals("UP", indicator.health().getStatus().getCode());
            assertEquals(1L, indicator.health().getDetails().get("liveMembers"));
            assertEquals(List.of(), indicator.health().getDetails().get("conditions"));

            context.getBean(Cluster.class).close();
            context.getBean(Cluster.class).closed().join();
            assertEquals("DOWN", indicator.health().getStatus().getCode());
        });
    }

    @Test
    void health_can_be_turned_off_and_the_endpoint_needs_exposure() {
        runner.withPropertyValues("management.health.hearsay.enabled=false")
                .run(context -> assertThat(context)
                        .doesNotHaveBean(HealthIndicator.class)
                        .doesNotHaveBean(HearsayEndpoint.class));
    }

    @Test
    void meters_follow_the_node() {
        runner.run(context -> {
            MeterRegistry registry = new SimpleMeterRegistry();
            context.getBean(MeterBinder.class).bindTo(registry);
            context.getBean(Cluster.class).state().counter("visits").add(1).join();
            // Micrometer holds the sources of meters weakly.
            System.gc();

            await("the write is counted")
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> registry.get("hearsay.state_writes")
                                    .functionCounter()
                                    .count()
                            == 1);
            assertEquals(
                    1,
                    registry.get("hearsay.members")
                            .tag("status", "alive")
                            .gauge()
                            .value());
            assertEquals(0, registry.get("hearsay.encrypted").gauge().value());
        });
    }

    @Test
    @Tag("slow")
    void healthAndEndpointShowALostLeaseAndAMissingMajority() throws Exception {
        Cluster voter =
                Hearsay.builder().name("v").bind("127.0.0.1:0").voters("v").start();
        try {
            runner.withPropertyValues(
                            "hearsay.voters=v",
                            "hearsay.seeds=127.0.0.1:" + voter.self().address().getPort())
                    .run(context -> {
                        context.getBean(Leases.class).hold("billing").get(1, TimeUnit.MINUTES);
                        voter.close();
                        HealthIndicator indicator = context.getBean(HealthIndicator.class);
                        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                            assertThat(indicator.health().getDetails().get("conditions"))
                                    .asString()
                                    .contains("no_majority", "v does not answer", "lease_lost", "billing");
                            assertThat(new HearsayEndpoint(context.getBean(Cluster.class))
                                            .view()
                                            .stats())
                                    .containsEntry("hearsay.condition_no_majority", "1")
                                    .containsEntry("hearsay.condition_lease_lost", "1");
                        });
                        assertEquals("UP", indicator.health().getStatus().getCode(), "a restart would not help");
                        assertThat(new HearsayEndpoint(context.getBean(Cluster.class)).part("doctor"))
                                .asString()
                                .contains("healthy=false", "voter_missing");
                    });
        } finally {
            voter.close();
        }
    }
}
