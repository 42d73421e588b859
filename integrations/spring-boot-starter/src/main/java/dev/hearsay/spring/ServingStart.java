package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.DeferredJoin;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Keeps work from each {@link Cluster} bean until all singletons exist. Before that, Spring silently ignores
 * {@code @EventListener} methods and cache annotations, so a handler would lose some of its effects.
 */
final class ServingStart extends LifecycleStep implements BeanPostProcessor {
    private final Queue<Cluster.Subscription> holds = new ConcurrentLinkedQueue<>();
    private volatile boolean built;

    ServingStart() {
        super(SERVE);
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof Cluster cluster && !built) {
            try {
                holds.add(cluster.feature(DeferredJoin.class).deferServing());
            } catch (UnsupportedOperationException | IllegalStateException noLifecycle) {
                return bean;
            }
        }
        return bean;
    }

    @Override
    void onStart() {
        built = true;
        for (Cluster.Subscription hold = holds.poll(); hold != null; hold = holds.poll()) {
            hold.close();
        }
    }

    @Override
    void onStop() {
        // The node's shutdown ends its work.
    }
}
