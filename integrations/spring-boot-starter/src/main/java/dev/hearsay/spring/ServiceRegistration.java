package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.GracefulLeave;
import dev.hearsay.api.Lifecycle;
import dev.hearsay.api.internal.DeferredJoin;
import dev.hearsay.api.service.Service;
import dev.hearsay.spring.ReadinessGroup.Result;
import dev.hearsay.spring.join.Waiting;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * Tells the cluster what the readiness probe says. While the application is ready, it offers the service if the readiness
 * group is up, and the member accepts traffic if the probe passes. At shutdown it withdraws the service, and gives
 * callers time to notice.
 */
final class ServiceRegistration extends LifecycleStep
        implements ApplicationListener<AvailabilityChangeEvent<ReadinessState>> {
    private static final Logger log = LoggerFactory.getLogger(ServiceRegistration.class);

    /** A probe has timed out long before. */
    private static final Duration SLOW_CHECK = Duration.ofSeconds(5);

    /** Entities do not wait for a group that takes longer when it is healthy. Half of a probe's default timeout. */
    private static final Duration QUICK_CHECK = Duration.ofMillis(500);

    private final Cluster cluster;
    private final ApplicationContext context;
    private final LocalService local;
    private final Duration drain;
    private final Duration checkInterval;

    private volatile @Nullable ReadinessGroup group;
    private volatile boolean checksQuickly = true;
    private @Nullable ScheduledExecutorService checks;
    private Result health = Result.UP;
    private boolean registered;
    private @Nullable Service service;
    private boolean ready;
    private volatile boolean wasReady;
    private volatile @Nullable CompletableFuture<Void> drained;

    ServiceRegistration(Cluster cluster, HearsayProperties properties, ApplicationContext context) {
        super(REGISTER);
        this.cluster = cluster;
        this.context = context;
        this.local = new LocalService(properties.registration(), context.getEnvironment());
        this.drain = InvalidPropertyException.requireWait("hearsay.drain", properties.drain());
        this.checkInterval = InvalidPropertyException.requireWait(
                "hearsay.registration.readiness-interval",
                properties.registration().readinessInterval());
        // The group reads the state from this bean. Being created first, it hears each change first.
        context.getBeanProvider(ApplicationAvailability.class).getIfUnique();
        acceptTraffic(false);
    }

    private void acceptTraffic(boolean accepts) {
        ifMemberHasLifecycle(lifecycle -> lifecycle.acceptTraffic(accepts));
    }

    private void ifMemberHasLifecycle(Consumer<Lifecycle> call) {
        try {
            // A test's mock returns null.
            Optional.ofNullable(cluster.lifecycle()).ifPresent(call);
        } catch (UnsupportedOperationException | IllegalStateException noLifecycle) {
            // The application's own bean hides it.
        }
    }

    @Override
    synchronized void onStart() {
        boolean test = context.getEnvironment() instanceof ConfigurableEnvironment own && TestContexts.isTest(own);
        // Partitions among the service need an instance, even with a mock server. In a running cluster it would get
        // calls.
        boolean needsNoPort = test && cluster.members().size() == 1;
        service = local.describe(context.containsBean("servletContext") && !test, needsNoPort);
        group = checkInterval.isZero() ? null : ReadinessGroup.of(context);
        if (group != null) {
            var threads = new CustomizableThreadFactory("hearsay-readiness-");
            threads.setDaemon(true);
            var executor = new ScheduledThreadPoolExecutor(1, threads, new ThreadPoolExecutor.DiscardPolicy());
            checks = executor;
            context.getBean(ProbeResults.class).onDown(() -> acceptTraffic(false));
            long nanos = checkInterval.toNanos();
            var _ = executor.scheduleWithFixedDelay(this::checkGroup, nanos, nanos, TimeUnit.NANOSECONDS);
            ifMemberHasLifecycle(
                    any -> cluster.feature(DeferredJoin.class).checkReadinessWith(() -> onPossibleSplit(executor)));
        }
        publish(ready);
    }

    /** The member accepts traffic, and its entities wait until it hears whether to go on. */
    private void onPossibleSplit(Executor executor) {
        if (checksQuickly) {
            executor.execute(this::checkGroup);
        } else {
            acceptTraffic(true);
        }
    }

    private Result check() {
        ReadinessGroup checked = group;
        long start = System.nanoTime();
        Result result = checked == null ? Result.UP : checked.check();
        if (result.probePasses()) {
            checksQuickly = System.nanoTime() - start < QUICK_CHECK.toNanos();
        }
        return result;
    }

    /** Holds no lock while the indicators run, so that one that hangs cannot delay the shutdown. */
    private void checkGroup() {
        CompletableFuture<Void> answered = new CompletableFuture<>();
        var _ = answered.orTimeout(SLOW_CHECK.toNanos(), TimeUnit.NANOSECONDS).exceptionally(timeout -> {
            log.warn(
                    "The readiness group has not answered for {} s, so this instance leaves its entities to others",
                    SLOW_CHECK.toSeconds());
            acceptTraffic(false);
            return null;
        });
        Result result = check();
        answered.complete(null);
        synchronized (this) {
            health = result;
            try {
                publish(ready && isRunning());
            } catch (RuntimeException e) {
                log.warn("The service's registration has failed, and is tried again: {}", e.toString());
            }
        }
    }

    @Override
    public void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
        // Events of child contexts arrive here, too.
        if (event.getSource() instanceof ApplicationContext source && !source.equals(context)) {
            return;
        }
        boolean accepting = event.getState() == ReadinessState.ACCEPTING_TRAFFIC;
        Result result = accepting ? check() : Result.UP;
        synchronized (this) {
            ready = accepting;
            health = result;
            if (accepting) {
                wasReady = true;
            }
            publish(accepting && isRunning());
        }
    }

    private synchronized void publish(boolean serves) {
        acceptTraffic(serves && health.probePasses());
        boolean offered = serves && health.statusIsUp();
        if (service == null || offered == registered || cluster.closed().isDone()) {
            return;
        }
        if (offered) {
            Waiting.join(cluster.services().register(service));
            log.info("Registered service '{}' on port {}", service.name(), service.port());
        } else if (Waiting.join(cluster.services().deregister(service.id()))) {
            log.info("Withdrew service '{}'", service.name());
        }
        registered = offered;
    }

    /** Has the member begin its shutdown, with the drain period that this application needs. */
    void beginShutdown(GracefulLeave leave, GracefulLeave.WhenLate whenLate) {
        if (hasCallers()) {
            leave.drainPeriod(drain);
        }
        drained = leave.begin(whenLate).exceptionally(nodeClosed -> null);
    }

    /** Also true without a registration: a load balancer in front needs the same time. */
    private boolean hasCallers() {
        return wasReady && local.port() != null;
    }

    @Override
    void onStop() {
        synchronized (this) {
            if (checks != null) {
                checks.shutdown();
            }
            publish(false);
        }
        if (drained != null) {
            Waiting.join(drained);
        } else if (hasCallers()) {
            // The context is only stopped, so the node does not drain.
            try {
                Thread.sleep(drain.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
