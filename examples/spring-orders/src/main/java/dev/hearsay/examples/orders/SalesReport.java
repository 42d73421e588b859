package dev.hearsay.examples.orders;

import dev.hearsay.api.Cluster;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Logs the sales once a day. Every instance tries each minute, and the pool remembers the last run across deploys. */
@Configuration(proxyBeanMethods = false)
@Profile("orders")
@EnableScheduling
@EnableSchedulerLock(defaultLockAtMostFor = "24h")
class SalesReport {
    private static final Logger log = LoggerFactory.getLogger(SalesReport.class);

    private final Cluster cluster;

    SalesReport(Cluster cluster) {
        this.cluster = cluster;
    }

    @Scheduled(fixedDelayString = "1m")
    @SchedulerLock(name = "sales-report", lockAtLeastFor = "24h")
    public void report() {
        log.info("Sales report: {} of paper", cluster.state().counter("paper").value());
    }
}
