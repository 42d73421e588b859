package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.JobOffers;
import dev.hearsay.api.internal.OwnedKeys;
import dev.hearsay.api.internal.RealMember;
import dev.hearsay.spring.join.TestIsolation;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Keeps the JVM running while the application has a listener, a job, entities or partitions. Hearsay's threads are daemons, so a worker
 * without a web server would otherwise exit as soon as it has started.
 */
final class KeepAlive implements ApplicationListener<ApplicationReadyEvent> {
    private final ConfigurableApplicationContext context;
    private final Cluster cluster;
    private final ListenerSubscriptions listeners;

    KeepAlive(ConfigurableApplicationContext context, RealMember member, ListenerSubscriptions listeners) {
        this.context = context;
        this.cluster = member.cluster();
        this.listeners = listeners;
    }

    /** The runners have ended by now, but {@code main} may still start a job. A test's context stays open after its tests. */
    @Override
    public void onApplicationEvent(ApplicationReadyEvent event) {
        if (event.getApplicationContext().equals(context)
                && !TestIsolation.isApplied(context.getEnvironment())
                && !MockedMember.isMock(cluster)
                && Binder.get(context.getEnvironment())
                        .bind("spring.main.keep-alive", Boolean.class)
                        .orElse(true)) {
            boolean subscribed = context.getBeanNamesForType(Cluster.Subscription.class).length > 0;
            Thread main = Thread.currentThread();
            Thread.ofPlatform().daemon(false).name("hearsay-keep-alive").start(() -> stay(main, subscribed));
        }
    }

    private void stay(Thread main, boolean subscribed) {
        CompletableFuture<Void> closed = cluster.closed();
        while (context.isActive() && !closed.isDone()) {
            try {
                // A thread that is no daemon keeps the JVM running anyway, so waiting for it delays no exit.
                if (main.isDaemon() || main.join(Duration.ofSeconds(1))) {
                    if (!subscribed && !hasWork()) {
                        return;
                    }
                    closed.get(1, TimeUnit.SECONDS);
                }
            } catch (TimeoutException stillOpen) {
                // The work may have ended meanwhile.
            } catch (InterruptedException | ExecutionException ended) {
                return;
            }
        }
    }

    private boolean hasWork() {
        try {
            return !listeners.isEmpty()
                    || cluster.feature(JobOffers.class).hasJobs()
                    || cluster.feature(OwnedKeys.class).hasOwner();
        } catch (UnsupportedOperationException | IllegalStateException noFeatures) {
            return false;
        }
    }
}
