package dev.hearsay.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.api.metrics.ClusterMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The manual's bean for a periodic job without voters. */
@Tag("slow")
class ClaimJobTest {
    private static final Duration BOUND = Duration.ofSeconds(60);

    @Configuration(proxyBeanMethods = false)
    static class Jobs {
        @Bean
        Cluster.Subscription reportJob(Leases leases) {
            return leases.withClaims().every("report", Duration.ofHours(1), claim -> {});
        }
    }

    @Test
    void aJobRunsAndExportsItsLastSuccessUntilItIsClosed() {
        double start = (double) Instant.now().getEpochSecond();
        Contexts.runner().withUserConfiguration(Jobs.class).run(context -> {
            var registry = new SimpleMeterRegistry();
            new ClusterMetrics(context.getBean(Cluster.class)).bindTo(registry);
            var search =
                    registry.find("hearsay.job_last_success_timestamp_seconds").tag("name", "report");
            await().atMost(BOUND).untilAsserted(() -> {
                scrape(registry);
                assertThat(search.gauges()).anyMatch(gauge -> gauge.value() >= start && gauge.value() < start + 3_600);
            });
            context.getBean("reportJob", Cluster.Subscription.class).close();
            await().atMost(BOUND).untilAsserted(() -> {
                scrape(registry);
                assertThat(search.gauges()).isEmpty();
            });
        });
    }

    private static void scrape(SimpleMeterRegistry registry) {
        var _ = registry.get("hearsay.members_live").gauge().value();
    }
}
