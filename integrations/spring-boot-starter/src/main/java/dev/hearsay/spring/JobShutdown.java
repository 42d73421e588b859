package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.GracefulLeave;
import dev.hearsay.spring.join.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.scheduling.TaskScheduler;

/**
 * Holds the shutdown until the member has drained and locked work has ended, while the member renews its leases and all beans still work.
 *
 * <p>The web server before this step waits 30 s for an open long poll, and a scheduler after it as long for a task. That is all of
 * Kubernetes' grace period, so the member's shutdown {@linkplain GracefulLeave#begin begins} with the context's, and keeps its own deadlines.
 */
final class JobShutdown extends LifecycleStep implements ApplicationListener<ContextClosedEvent> {
    private static final Logger log = LoggerFactory.getLogger(JobShutdown.class);

    private final Cluster cluster;
    private final ConfigurableApplicationContext context;
    private final Duration timeout;
    private final Set<Work> open = ConcurrentHashMap.newKeySet();
    private final ShutdownSettings settings;
    private boolean stopping;

    private record Work(String name, Thread thread, CompletableFuture<Void> ended) {}

    JobShutdown(Cluster cluster, ConfigurableApplicationContext context, HearsayProperties properties) {
        super(JOBS);
        this.cluster = cluster;
        this.context = context;
        this.timeout = InvalidPropertyException.requireWait(
                ShutdownSettings.JOBS_TIMEOUT, properties.jobs().shutdownTimeout());
        this.settings = new ShutdownSettings(properties, context.getEnvironment());
    }

    /** Has the shutdown wait for work on this thread. Once it waits, it admits only work that is nested in other work. */
    synchronized boolean admit(String name, CompletableFuture<Void> ended) {
        Work work = new Work(name, Thread.currentThread(), ended);
        if ((stopping || nodeRefusesWork()) && open.stream().noneMatch(outer -> outer.thread.equals(work.thread))) {
            log.info("The task '{}' is skipped, because the application is shutting down", name);
            return false;
        }
        open.add(work);
        var _ = ended.thenRun(() -> open.remove(work));
        return true;
    }

    @Override
    void onStart() {}

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        GracefulLeave leave = event.getApplicationContext().equals(context) && isRunning() ? leave() : null;
        if (leave != null) {
            context.getBean(ServiceRegistration.class).beginShutdown(leave, settings.whenLate(cluster));
        }
    }

    private boolean nodeRefusesWork() {
        GracefulLeave leave = context.isClosed() ? leave() : null;
        return leave != null && !leave.admit(CompletableFuture.completedFuture(null));
    }

    @Override
    void onStop() {
        // A drain is final, and a context that is only stopped may start again.
        if (!context.isClosed()) {
            return;
        }
        closeSchedulersBeforeNode();
        CompletableFuture<Void> tasks = stopAdmitting();
        GracefulLeave leave = leave();
        if (leave == null || !leave.admit(tasks)) {
            // The node cannot wait for them, or has begun to leave already.
            Waiting.join(tasks.copy().completeOnTimeout(null, timeout.toNanos(), TimeUnit.NANOSECONDS));
        }
        if (leave != null) {
            Waiting.join(drain(leave));
            // Events of members and of shared state keep coming, and must not reach beans that have stopped.
            context.getBeanProvider(ListenerSubscriptions.class).ifAvailable(ListenerSubscriptions::stop);
            Waiting.join(drain(leave));
        }
        if (!tasks.isDone()) {
            log.warn(
                    "The shutdown goes on without waiting for {} (hearsay.jobs.shutdown-timeout, hearsay.shutdown-timeout)."
                            + " Another instance may start the same work",
                    open.stream().map(Work::name).toList());
        }
    }

    private CompletableFuture<Void> drain(GracefulLeave leave) {
        return (settings.hasWorkTimeout() ? leave.drain(timeout) : leave.drainByDefaultDeadlines(Duration.ZERO))
                .exceptionally(nodeClosed -> null);
    }

    /** A task that closes the context itself cannot end first. */
    private synchronized CompletableFuture<Void> stopAdmitting() {
        stopping = true;
        return CompletableFuture.allOf(open.stream()
                .filter(work -> !work.thread.equals(Thread.currentThread()))
                .map(Work::ended)
                .toArray(CompletableFuture<?>[]::new));
    }

    private @Nullable GracefulLeave leave() {
        try {
            return cluster.gracefulLeave();
        } catch (UnsupportedOperationException | IllegalStateException noFeatures) {
            return null;
        }
    }

    /** A scheduler may be set to wait for its tasks for longer than the timeout. */
    private void closeSchedulersBeforeNode() {
        for (String node : context.getBeanNamesForType(Cluster.class, false, false)) {
            for (Class<?> type : List.of(TaskScheduler.class, ScheduledExecutorService.class)) {
                for (String scheduler : context.getBeanNamesForType(type, false, false)) {
                    context.getBeanFactory().registerDependentBean(node, scheduler);
                }
            }
        }
    }
}
