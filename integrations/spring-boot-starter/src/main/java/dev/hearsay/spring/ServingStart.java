package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.DeferredJoin;
import dev.hearsay.spring.join.Waiting;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;

/**
 * Keeps work from each {@link Cluster} bean until all singletons exist. Before that, Spring silently ignores
 * {@code @EventListener} methods and cache annotations, so a handler would lose some of its effects. Each bean is a step of
 * the start.
 */
final class ServingStart extends LifecycleStep implements InstantiationAwareBeanPostProcessor, DeferredJoin.Start {
    private static final Logger log = LoggerFactory.getLogger(ServingStart.class);

    /** Where a thread waits for the member, as for its join or a lock. */
    private static final Set<String> MEMBERS_WAITS =
            Set.of(Waiting.class.getName(), "dev.hearsay.node.callback.NodeFuture");

    private final ConfigurableListableBeanFactory beans;
    private final Thread starting = Thread.currentThread();
    private final AtomicBoolean warned = new AtomicBoolean();
    private final Queue<Cluster.Subscription> holds = new ConcurrentLinkedQueue<>();
    private volatile boolean built;

    /** The innermost bean that the starting thread is creating. Only that thread writes it, and counts the beans. */
    private volatile @Nullable Creation creation;

    private long steps;

    private record Creation(
            String bean, long step, @Nullable Creation outer) {}

    ServingStart(ConfigurableListableBeanFactory beans) {
        super(SERVE);
        this.beans = beans;
    }

    @Override
    public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
        if (!built && Thread.currentThread().equals(starting)) {
            creation = new Creation(name, ++steps, creation);
        }
        return null;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        // An inner creation may have failed, and a factory's product has none.
        for (Creation each = creation; each != null; each = each.outer()) {
            if (each.bean().equals(name) && Thread.currentThread().equals(starting)) {
                creation = each.outer();
            }
        }
        if (bean instanceof Cluster cluster) {
            hold(cluster);
        }
        return bean;
    }

    void hold(Cluster cluster) {
        try {
            if (!built) {
                holds.add(cluster.feature(DeferredJoin.class).deferServing(this));
            }
        } catch (UnsupportedOperationException | IllegalStateException noLifecycle) {
            // The application's own bean hides it.
        }
    }

    @Override
    public long step() {
        Creation current = creation;
        return current == null ? 0 : current.step();
    }

    @Override
    public boolean isWaiting() {
        Thread.State state = starting.getState();
        return (state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING)
                && waiter().filter(frame -> !MEMBERS_WAITS.contains(frame.getClassName()))
                        .isPresent();
    }

    @Override
    public boolean isBusy() {
        return starting.getState() == Thread.State.RUNNABLE;
    }

    /** Only a dependency tells a bean that another one exists, until all do. */
    @Override
    public BooleanSupplier usersOfStep() {
        Creation used = creation;
        return () -> {
            Creation user = creation;
            if (user == null || used == null) {
                return user == null;
            }
            // A bean that is still being created has asked for all that were begun after it.
            return user.step() <= used.step() || dependsOn(user.bean(), used.bean(), new HashSet<>());
        };
    }

    private boolean dependsOn(String user, String used, Set<String> seen) {
        return Arrays.stream(beans.getDependenciesForBean(user))
                .anyMatch(bean -> bean.equals(used) || (seen.add(bean) && dependsOn(bean, used, seen)));
    }

    /** Returns the innermost call of the starting thread outside the JDK. */
    private Optional<StackTraceElement> waiter() {
        return Arrays.stream(starting.getStackTrace())
                .filter(frame -> !"java.base".equals(frame.getModuleName()))
                .findFirst();
    }

    @Override
    public void onEarlyWork() {
        if (!warned.getAndSet(true)) {
            log.warn(
                    "A constructor here or at another instance seems to wait for a handler, job, leader or onAcquire, which may therefore run before all beans exist."
                            + " Spring then ignores its events and cache annotations. Move the wait into an ApplicationRunner."
                            + " A constructor that must wait calls cluster.ready().join() first, or the member may never join");
        }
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
