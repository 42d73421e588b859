package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.DeferredJoin;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.Ordered;

/**
 * Keeps work from each {@link Cluster} bean while the application starts.
 *
 * <p>Calls are served once all singletons exist and have had their {@code afterSingletonsInstantiated}. Before that, Spring silently ignores {@code @EventListener} methods and cache
 * annotations. They cannot wait longer, because the lifecycle beans of instances that start together may call each other.
 *
 * <p>All other work begins after the context's refresh, as {@code @Scheduled} tasks do, when the lifecycle beans have started.
 */
final class StartGates extends LifecycleStep
        implements BeanPostProcessor, ApplicationListener<ContextRefreshedEvent>, Ordered {
    private static final String REMEDY =
            "Move such a call or wait from a bean's creation or afterSingletonsInstantiated to an ApplicationRunner";

    private final ApplicationContext context;
    private final Thread starting = Thread.currentThread();
    private final List<DeferredJoin.Gates> members = new CopyOnWriteArrayList<>();
    private volatile boolean built;

    StartGates(ApplicationContext context) {
        super(SERVE);
        this.context = context;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof Cluster cluster && !built) {
            hold(cluster);
        }
        return bean;
    }

    void hold(Cluster cluster) {
        try {
            members.add(cluster.feature(DeferredJoin.class)
                    .deferServing(() -> Thread.currentThread().equals(starting), REMEDY));
        } catch (UnsupportedOperationException | IllegalStateException noLifecycle) {
            // The application's own bean hides it.
        }
    }

    @Override
    void onStart() {
        built = true;
        members.forEach(DeferredJoin.Gates::openCalls);
    }

    @Override
    public void onApplicationEvent(ContextRefreshedEvent event) {
        // Events of child contexts arrive here, too.
        if (event.getApplicationContext().equals(context)) {
            members.forEach(DeferredJoin.Gates::openAll);
            members.clear();
            context.getBean(ListenerSubscriptions.class).onRefreshed();
        }
    }

    /** The application's listeners of the same event may wait for that work. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    void onStop() {
        // The node's shutdown ends its work.
    }
}
