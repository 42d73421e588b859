package dev.hearsay.spring.cloud;

import dev.hearsay.api.Cluster;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/** Publishes Spring Cloud's events. Gateways refresh their routes on them, and the health of discovery is unknown before the first. */
final class CatalogEvents implements ApplicationListener<ApplicationReadyEvent>, AutoCloseable {
    private final Cluster cluster;
    private final ConfigurableApplicationContext context;
    private final AtomicLong changes = new AtomicLong();
    private volatile Cluster.Subscription watch = () -> {};

    CatalogEvents(Cluster cluster, ConfigurableApplicationContext context) {
        this.cluster = cluster;
        this.context = context;
    }

    @Override
    public void onApplicationEvent(ApplicationReadyEvent event) {
        if (event.getApplicationContext().equals(context)) {
            watch = cluster.services().watchAll(names -> {
                if (!context.isClosed()) {
                    context.publishEvent(new HeartbeatEvent(this, changes.incrementAndGet()));
                }
            });
            context.publishEvent(new InstanceRegisteredEvent<>(this, cluster.self()));
        }
    }

    @Override
    public void close() {
        watch.close();
    }
}
