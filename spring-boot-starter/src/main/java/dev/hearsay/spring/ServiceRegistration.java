package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.service.Service;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;

/** Offers the service while the application is ready. At shutdown it withdraws it, and gives callers time to notice. */
final class ServiceRegistration extends LifecycleStep
        implements ApplicationListener<AvailabilityChangeEvent<ReadinessState>> {
    private static final Logger log = LoggerFactory.getLogger(ServiceRegistration.class);

    private final Cluster cluster;
    private final ApplicationContext context;
    private final LocalService local;
    private final Duration drain;

    private @Nullable Service service;
    private boolean ready;
    private volatile boolean wasReady;

    ServiceRegistration(Cluster cluster, HearsayProperties properties, ApplicationContext context) {
        super(REGISTER);
        this.cluster = cluster;
        this.context = context;
        this.local = new LocalService(properties.registration(), context.getEnvironment());
        this.drain = InvalidPropertyException.requireWait("hearsay.drain", properties.drain());
    }

    @Override
    synchronized void onStart() {
        service = local.describe();
        publish(ready);
    }

    @Override
    public synchronized void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
        // Events of child contexts arrive here, too.
        if (event.getSource() instanceof ApplicationContext source && !source.equals(context)) {
            return;
        }
        ready = event.getState() == ReadinessState.ACCEPTING_TRAFFIC;
        if (ready) {
            wasReady = true;
        }
        publish(ready && isRunning());
    }

    private synchronized void publish(boolean offered) {
        if (service == null || cluster.closed().isDone()) {
            return;
        }
        if (offered) {
            cluster.services().register(service).join();
            log.info("Registered service '{}' on port {}", service.name(), service.port());
        } else if (cluster.services().deregister(service.id()).join()) {
            log.info("Withdrew service '{}'", service.name());
        }
    }

    @Override
    void onStop() {
        publish(false);
        // Without a registration, too: a load balancer in front needs the same time.
        if (wasReady && local.port() != null) {
            try {
                Thread.sleep(drain.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
