package dev.hearsay.node;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.GracefulLeave;
import dev.hearsay.api.IncomingQuery;
import dev.hearsay.api.JoinResult;
import dev.hearsay.api.Keys;
import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.api.QueryListener;
import dev.hearsay.api.QueryRequest;
import dev.hearsay.api.QueryResult;
import dev.hearsay.api.SeedSource;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.State;
import dev.hearsay.api.message.RequestHandler;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.node.arrival.NodeArrival;
import dev.hearsay.node.callback.Callbacks;
import dev.hearsay.node.callback.FallbackExecutor;
import dev.hearsay.node.callback.ListenerQueue;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.callback.RejectedCalls;
import dev.hearsay.node.condition.NodeConditions;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.NodeLifecycle;
import dev.hearsay.node.feature.NodeSetup;
import dev.hearsay.node.feature.ReservedMaps;
import dev.hearsay.node.join.Joins;
import dev.hearsay.node.join.Seed;
import dev.hearsay.node.join.SourceRunner;
import dev.hearsay.node.lease.NodeLeases;
import dev.hearsay.node.link.Connection;
import dev.hearsay.node.link.Links;
import dev.hearsay.node.log.ActivityLog;
import dev.hearsay.node.presence.NodePresence;
import dev.hearsay.node.request.Requests;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.Figures;
import dev.hearsay.node.runtime.Members;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.runtime.Reading;
import dev.hearsay.node.runtime.Readings;
import dev.hearsay.node.serf.SerfLayer;
import dev.hearsay.node.service.CheckRunner;
import dev.hearsay.node.shutdown.Losses;
import dev.hearsay.node.shutdown.NodeShutdown;
import dev.hearsay.node.state.NodeSharedState;
import dev.hearsay.node.state.store.StateStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Puts a node together, under either driver, and passes its events to features and listeners. Each capability is a
 * feature ({@link FeatureList}).
 *
 * @param <D> the driver
 */
@SuppressWarnings("FutureReturnValueIgnored") // The second future of a whenComplete is of no use to anybody.
public abstract class NodeCluster<D extends NodeLoop> extends ClusterFacade {
    private final NodeSetup setup;
    /** The node's loop. */
    protected final D driver;

    private final SerfLayer serf;
    private final Members members;
    private final NodeLifecycle lifecycle;
    private final Joins joins;
    private final Features features;

    /** The shared state, which the driver starts with the node. */
    protected final NodeSharedState shared;

    private final List<ListenerQueue<ListenerEvent>> listeners = new CopyOnWriteArrayList<>();
    /** Counts the events that slow listeners have missed. */
    protected final AtomicLong listenerDropped = new AtomicLong();

    private final Callbacks callbacks;

    private final RejectedCalls rejected;
    private final FeatureContext context = new Context();
    private final OwnMetadata metadata = new OwnMetadata(context);

    /** Stops the node. */
    protected final NodeShutdown shutdown;

    private final CompletableFuture<Void> closed;
    private final Promises promises;

    /**
     * The parts that a driver supplies while the node is constructed.
     *
     * @param <D> the driver
     */
    public interface Parts<D extends NodeLoop> {
        /** Makes the driver, without starting it. */
        D driver(NodeHost host);

        /** Returns the store for shared state, or null for none. Called after {@link #driver}. */
        @Nullable StateStore store();
    }

    /** Puts a node together. The driver starts it later. */
    protected NodeCluster(NodeSetup setup, Parts<D> parts) {
        this.setup = setup;
        this.driver = parts.driver(new Dispatcher());
        this.closed = driver.promise();
        Callbacks given = setup.callbacks();
        FallbackExecutor following = new FallbackExecutor(setup.name(), given.following(), setup.fallback());
        this.rejected = new RejectedCalls(setup.name(), driver);
        this.callbacks = new Callbacks(
                        following.listeners(given.executor()), following, this::onCallbackFailed, rejected)
                .withHandlers(following.listeners(given.handlers()));
        this.promises = new Promises(setup.name(), driver, following, setup.fallback());
        this.lifecycle = new NodeLifecycle(
                context, () -> context.feature(NodeArrival.class).step());
        this.members = new Members(driver);
        this.serf = new SerfLayer(context, listenerDropped);
        this.joins = new Joins(setup, driver, promises, lifecycle, this::resolve, this::callSeedSource);

        this.features = new Features(new FeatureList(
                context,
                joins,
                this::dial,
                this::checkRunner,
                parts.store(),
                this::stats,
                this::version,
                this::onLeave));
        // These run without a first use.
        features.get(NodeLifecycle.class);
        features.get(NodePresence.class);
        features.get(NodeConditions.class);
        if (!setup.voters().names().isEmpty()) {
            features.get(NodeLeases.class);
        }
        this.shared = features.get(NodeSharedState.class);
        this.shutdown = features.get(NodeShutdown.class);
        features.get(Losses.class);
    }

    /** No caller gets this exception, so the doctor must. A condition omits the event, which may hold the user's data. */
    private void onCallbackFailed(Object event, Throwable failure) {
        driver.conditions()
                .observeQuietly(
                        ConditionKind.CALLBACK_FAILED,
                        "a listener, job or other callback has thrown "
                                + failure.getClass().getName(),
                        "find the stack trace in the log. A listener is not called again for the same event, so let it catch the exception, and retry");
        setup.callbacks().failures().failed(event, failure);
    }

    /** Returns what a driver may use of the node, as a feature does. */
    @Override
    protected final FeatureContext context() {
        return context;
    }

    // ---- what drivers differ in

    /** Finds a seed's addresses, at least one, or fails with {@link Seed.Unresolved}. May complete on any thread. */
    protected abstract CompletableFuture<List<Address>> resolve(Seed seed);

    /** On the loop: see {@link SourceRunner}. */
    protected abstract Runnable callSeedSource(Runnable call);

    /** Makes the runner of health checks. Called at most once, on any thread. */
    protected abstract CheckRunner checkRunner();

    /** On the loop: opens the connection of a link. See {@link Connection.Dialer}. */
    protected abstract Connection dial(Address to, Connection.Listener listener);

    /** On the loop: takes an event before the application hears it. */
    protected void onSaid(Event event) {}

    /** On the loop: a batch of events has ended. */
    protected void onAllSaid() {}

    /** On the loop: the node is about to leave. */
    protected void onLeave() {}

    /** On the loop: takes the remaining events, such as the user messages of bare memberlist. */
    protected void onUpper(Event event) {}

    /** Closes the driver's files after the node has stopped. */
    protected CompletableFuture<Void> onStop() {
        return CompletableFuture.completedFuture(null);
    }

    /** Releases the driver's threads, last of all. Completes when they have ended, and never fails. */
    protected CompletableFuture<Void> onClosed() {
        return CompletableFuture.completedFuture(null);
    }

    /** Returns the figures of the driver's files, by name. Any thread. */
    protected Map<String, Long> kept() {
        return Collections.emptyMap();
    }

    /** Returns the release that the node reports to other members. Any thread. */
    protected String version() {
        return "simulated";
    }

    /** Returns whether the certificate that this node shows to members has expired. Any thread. */
    public boolean certificateExpired() {
        return false;
    }

    /** Joins through the addresses of former members, if they still belong to this cluster. */
    public final CompletableFuture<JoinResult> rejoin(Collection<String> addresses) {
        return joins.rejoin(addresses);
    }

    /** See {@link Joins#joinSeeds}. */
    public final CompletableFuture<JoinResult> joinSeeds(Collection<String> seeds, boolean replay) {
        return joins.joinSeeds(seeds, replay);
    }

    // ---- what applications see

    @Override
    public CompletableFuture<JoinResult> join(Collection<String> seeds, boolean replay) {
        return joins.join(seeds, replay);
    }

    @Override
    public void seeds(Seeds seeds) {
        seeds(seeds, List.of());
    }

    /** Does what {@link dev.hearsay.api.Pool#seeds} does, also on bare memberlist. */
    public final void seeds(Seeds seeds, List<SeedSource> sources) {
        ActivityLog.onSeeds(context, seeds, sources);
        joins.seeds(seeds, sources);
    }

    @Override
    public Subscription listen(Listener listener) {
        return ListenerEvent.subscribe(
                requireNonNull(listener, "listener is null"), listeners, callbacks, listenerDropped, driver);
    }

    @Override
    public CompletableFuture<Void> tags(Map<String, String> tags) {
        return metadata.tags(tags);
    }

    @Override
    public CompletableFuture<Void> changeTags(Map<String, String> set, Collection<String> remove) {
        return metadata.changeTags(set, remove);
    }

    /** Replaces the node's metadata. */
    protected final CompletableFuture<Void> updateMeta(Bytes meta) {
        return metadata.updateMeta(meta);
    }

    @Override
    public CompletableFuture<Void> leave() {
        return shutdown.leave();
    }

    @Override
    public CompletableFuture<Void> announceRestart(Duration within) {
        return shutdown.announceRestart(within);
    }

    @Override
    public Subscription beforeLeave(Runnable action) {
        return shutdown.beforeLeave(action);
    }

    @Override
    public CompletableFuture<QueryResult> query(QueryRequest request, QueryListener listener) {
        return serf.ask(requireNonNull(request, "request is null"), requireNonNull(listener, "listener is null"));
    }

    @Override
    public Keys keys() {
        return serf.keys();
    }

    @Override
    public Map<String, String> stats() {
        return Figures.print(figures());
    }

    /** Returns the {@link #stats} as values: each a {@code Long}, a {@code Boolean} or a word. */
    public final Map<String, Object> figures() {
        Map<String, Object> figures =
                Figures.byName(driver.snapshot(), driver.wire(), listenerDropped.get(), kept(), shared.figures());
        features.addFigures(figures);
        joins.addFigures(figures);
        return figures;
    }

    /** Hands out a reading at once and then each second. The reader runs on the loop, and must not block. */
    public final Subscription readEachSecond(Consumer<Reading> reader) {
        Readings readings = new Readings(driver, features.get(State.class), reader);
        driver.command(readings::begin);
        return readings;
    }

    @Override
    public CompletableFuture<Void> closed() {
        return closed;
    }

    @Override
    public void close() {
        shutdown.close();
    }

    /** See {@link NodeShutdown#restartAtClose}. */
    public final void restartAtClose(Duration within) {
        shutdown.restartAtClose(within);
    }

    /** Returns whether a framework manages this member, and so closes it. */
    public final boolean hasFramework() {
        return lifecycle.hasFramework();
    }

    /** Closes the member, and adds the advice to the message of each call that fails for that reason. */
    public final void closeWithAdvice(String advice) {
        promises.setClosingAdvice(advice);
        close();
    }

    /** See {@link NodeShutdown#closeWithoutGoodbye}. */
    public final void closeWithoutGoodbye() {
        shutdown.closeWithoutGoodbye();
        close();
    }

    /** Unlike {@link #feature}, this also works on bare memberlist. */
    @Override
    public final GracefulLeave gracefulLeave() {
        return shutdown;
    }

    @Override
    public String toString() {
        return setup.name() + " at " + driver.snapshot().self().address() + (closed.isDone() ? " (closed)" : "");
    }

    /** Runs the action on the loop, right after the calls that this thread has made. For checkers that need that moment. */
    public final void afterOwnCalls(Runnable action) {
        driver.execute(action);
    }

    /** The narrow view that features get of this node. */
    private final class Context implements FeatureContext {
        @Override
        public NodeSetup setup() {
            return setup;
        }

        @Override
        public NodeLoop loop() {
            return driver;
        }

        @Override
        public Members members() {
            return members;
        }

        @Override
        public Callbacks callbacks() {
            return callbacks;
        }

        @Override
        public Promises promises() {
            return promises;
        }

        @Override
        public Links links() {
            return features.get(FeatureList.LinkFeature.class).links();
        }

        @Override
        public NavigableMap<EntryId, Entry> entries() {
            return shared.entries();
        }

        @Override
        public long poolMillis() {
            return shared.poolMillis();
        }

        @Override
        public long factMillis() {
            return shared.factMillis();
        }

        @Override
        public <Q, R> CompletableFuture<R> request(String member, RequestType<Q, R> type, Q payload) {
            return NodeCluster.this.request(member, type, payload);
        }

        @Override
        public <Q, R> Subscription onRequest(RequestType<Q, R> type, RequestHandler<Q, CompletionStage<R>> handler) {
            return features.get(Requests.class).register(type, handler);
        }

        @Override
        public <F> F feature(Class<F> type) {
            return features.get(type);
        }

        @Override
        public <F> @Nullable F started(Class<F> type) {
            return features.started(type);
        }

        @Override
        public NodeLifecycle lifecycle() {
            return lifecycle;
        }

        @Override
        public boolean joining() {
            return joins.underWay();
        }

        @Override
        public boolean isNameTaken() {
            return joins.isNameTaken();
        }

        @Override
        public CompletableFuture<Void> askSeeds(long nanos) {
            return joins.askOnce(nanos);
        }

        @Override
        public boolean closed() {
            return promises.refusesCalls();
        }
    }

    /** Passes the node's events to the features, the driver and the listeners. On the loop. */
    private final class Dispatcher implements NodeHost {
        @Override
        public Connection.Listener onLink(Connection connection) {
            return context.links().accept(connection);
        }

        @Override
        public boolean onState(Event event) {
            if (event instanceof Event.StateChanged change) {
                Entry entry = change.after() == null ? change.before() : change.after();
                if (entry != null && entry.id().kind() == StateKind.FACT) {
                    features.onFact(entry.id());
                } else if (entry != null
                        && change.after() != null
                        && !entry.deleted()
                        && ReservedMaps.isTopicEnd(entry.id())) {
                    features.onReservedEntry(entry);
                }
            }
            return shared.on(event);
        }

        @Override
        public void onTurnEnd() {
            shared.publishTime(features::onFact);
            features.onTurnEnd();
        }

        @Override
        public void onEvents(List<Event> events) {
            for (Event event : events) {
                if (event instanceof Event.NameConflict) {
                    // Links start on first use, and must know of the conflict before the second process connects.
                    var _ = context.links();
                } else if (event instanceof Event.NameLost
                        && features.get(NodeArrival.class).stopsWithoutName()) {
                    driver.command(() -> {
                        var _ = shutdown();
                    });
                }
            }
            features.onEvents(events);
            List<ListenerEvent> news = new ArrayList<>(events.size());
            for (Event event : events) {
                onSaid(event);

                IncomingQuery query = serf.on(event);
                if (query != null || ListenerEvent.concerns(event)) {
                    news.add(new ListenerEvent(event, query));
                } else if (event instanceof Event.LeaveCompleted) {
                    tell(news);
                    joins.withdraw(() -> driver.afterHandshakes(shutdown::onLeft));

                } else {
                    onUpper(event);
                }
            }
            tell(news);
            onAllSaid();
            joins.onEvents(events);
        }

        private void tell(List<ListenerEvent> news) {
            listeners.forEach(listener -> listener.offerNews(news));
            news.clear();
        }

        @Override
        public void onStopped(@Nullable Throwable cause) {
            promises.refuseCalls();
            joins.stop();
            lifecycle.depart(Phase.GONE);
            if (cause != null) {
                driver.conditions()
                        .raiseQuietly(ConditionKind.BROKEN, String.valueOf(cause.getMessage()), "restart the process");
            }
            CompletableFuture<Void> stopped = features.stop();
            promises.close();
            onStop().thenCombine(stopped, (a, b) -> b)
                    .thenRun(shutdown::recount)
                    .thenRun(rejected::close)
                    .thenCompose(ignored -> onClosed())
                    .thenRun(() -> {
                        if (cause == null) {
                            promises.complete(closed, null);
                        } else {
                            promises.fail(closed, cause);
                        }
                    });
        }
    }
}
