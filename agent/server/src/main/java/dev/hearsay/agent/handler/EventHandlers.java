package dev.hearsay.agent.handler;

import dev.hearsay.agent.DaemonThreads;
import dev.hearsay.agent.ReplayedJoins;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.IncomingQuery;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.UserEvent;
import dev.hearsay.node.runtime.ConditionList;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs scripts when something happens in a cluster. Each handler gets its events in order and one at a time: a script
 * that rewrites a load balancer's list must not run twice at once, or see a leave before the join. Different handlers
 * run beside each other, up to {@value #MAX_PARALLEL} scripts at once. So a slow script delays itself only. Member
 * events and coalescable user events are {@linkplain Coalescer coalesced}; queries never are. Thread-safe.
 */
public final class EventHandlers implements AutoCloseable {
    /** How many scripts run at once; further ones wait for one of them to end. */
    static final int MAX_PARALLEL = 16;

    private static final Logger LOG = LoggerFactory.getLogger(EventHandlers.class);

    private final Cluster cluster;
    private final ConditionList conditions;
    private final Supplier<String> token;
    private final Coalescer coalescer = new Coalescer();
    private final HandlerFigures figures = new HandlerFigures();
    /** Each handler has at most one task in the pool's queue. */
    private final ThreadPoolExecutor pool = new ThreadPoolExecutor(
            MAX_PARALLEL,
            MAX_PARALLEL,
            1,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            DaemonThreads.named("event-handler"));

    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("event-coalescer"));
    private Map<HandlerSpec, HandlerQueue> handlers = new LinkedHashMap<>();
    private volatile Duration timeout = Duration.ZERO;
    private boolean timed;
    private Cluster.@Nullable Subscription subscription;

    private EventHandlers(Cluster cluster, ConditionList conditions, Supplier<String> token) {
        this.token = token;
        this.conditions = conditions;
        this.cluster = cluster;
        pool.allowCoreThreadTimeOut(true);
    }

    /**
     * Begins to listen. The first event is the join of this node and of the members that it knows already.
     *
     * @param timeout after which a script is killed
     * @param token gives the token with which scripts command this agent; empty for none
     */
    public static EventHandlers start(
            Cluster cluster,
            ConditionList conditions,
            List<HandlerSpec> specs,
            Duration timeout,
            Supplier<String> token) {
        EventHandlers handlers = new EventHandlers(cluster, conditions, token);
        handlers.update(specs, timeout);
        handlers.subscription = ReplayedJoins.listen(cluster, new Cluster.Listener() {
            @Override
            public void onEvent(MemberEvent event) {
                handlers.onMember(event);
            }

            @Override
            public void onUserEvent(UserEvent event) {
                handlers.onUser(event);
            }

            @Override
            public void onQuery(IncomingQuery query) {
                handlers.handOut(List.of(new HandlerEvent.Query(query)));
            }
        });
        return handlers;
    }

    /** Returns the current handlers. */
    public synchronized List<HandlerSpec> specs() {
        return List.copyOf(handlers.keySet());
    }

    /** Returns the scripts by filter, as Serf's {@code info} shows them: {@code user:deploy}, {@code member-join:}. */
    public Map<String, String> scripts() {
        Map<String, String> scripts = new LinkedHashMap<>();
        for (HandlerSpec spec : specs()) {
            spec.filters().forEach(filter -> scripts.put(filter.event() + ":" + filter.name(), spec.script()));
        }
        return scripts;
    }

    /**
     * Replaces the handlers from the next event on. A handler that stays keeps its queue, and a removed one finishes
     * it.
     */
    public synchronized void update(List<HandlerSpec> specs, Duration limit) {
        timeout = limit;
        Map<HandlerSpec, HandlerQueue> changed = new LinkedHashMap<>();
        for (HandlerSpec spec : specs) {
            HandlerQueue queue = handlers.get(spec);
            changed.put(
                    spec,
                    queue == null
                            ? new HandlerQueue(spec.script(), pool, this::self, () -> timeout, figures, conditions)
                            : queue);
        }
        handlers = changed;
    }

    /** Returns the counters by name. */
    public Map<String, Long> counters() {
        return figures.byName();
    }

    /** Runs nothing more. Scripts that run go on: one of them may be what restarts the agent. */
    @Override
    public void close() {
        if (subscription != null) {
            subscription.close();
        }
        timer.shutdownNow();
        pool.shutdown();
        synchronized (this) {
            handlers.values().forEach(HandlerQueue::onStop);
        }
    }

    private HandlerQueue.Self self() {
        ClusterMember self = cluster.self();
        return new HandlerQueue.Self(self.name(), self.tags(), token.get());
    }

    private synchronized void onMember(MemberEvent event) {
        handOut(coalescer.offer(event, System.nanoTime()));
        time();
    }

    private synchronized void onUser(UserEvent event) {
        handOut(coalescer.offer(event, System.nanoTime()));
        time();
    }

    private synchronized void onTime() {
        timed = false;
        handOut(coalescer.due(System.nanoTime()));
        time();
    }

    /** Sets the one timer. If it fires too early, because more events have come, it is set again. */
    private void time() {
        long wait = coalescer.waitNanos(System.nanoTime());
        if (!timed && wait < Long.MAX_VALUE && !timer.isShutdown()) {
            timed = true;
            var _ = timer.schedule(this::onTime, wait, TimeUnit.NANOSECONDS);
        }
    }

    private synchronized void handOut(List<HandlerEvent> events) {
        for (HandlerEvent event : events) {
            LOG.info("Received event: {}", event);
            handlers.forEach((spec, queue) -> {
                if (spec.hears(event.kind(), event.name())) {
                    offer(queue, event);
                }
            });
        }
    }

    /** A leave waits for a query's script while its answer is of use. Other scripts outlive the agent. */
    private void offer(HandlerQueue queue, HandlerEvent event) {
        if (event instanceof HandlerEvent.Query asked) {
            CompletableFuture<Void> over = new CompletableFuture<Void>()
                    .completeOnTimeout(null, asked.query().remaining().toNanos(), TimeUnit.NANOSECONDS);
            if (cluster.gracefulLeave().admit(over)) {
                queue.offer(event, () -> over.complete(null));
            } else {
                LOG.info("The agent is leaving, and runs no script for {}", event);
            }
        } else {
            queue.offer(event);
        }
    }
}
