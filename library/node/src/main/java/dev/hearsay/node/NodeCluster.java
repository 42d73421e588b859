package dev.hearsay.node;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Conditions;
import dev.hearsay.api.IncomingQuery;
import dev.hearsay.api.JoinResult;
import dev.hearsay.api.Keys;
import dev.hearsay.api.QueryListener;
import dev.hearsay.api.QueryRequest;
import dev.hearsay.api.QueryResult;
import dev.hearsay.api.SeedSource;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.State;
import dev.hearsay.api.message.RequestHandler;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.service.Services;
import dev.hearsay.api.topic.Topic;
import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.core.Suspected;
import dev.hearsay.core.coordinate.Coordinate;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.node.callback.Callbacks;
import dev.hearsay.node.callback.FallbackExecutor;
import dev.hearsay.node.callback.ListenerQueue;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.callback.RejectedCalls;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.NodeSetup;
import dev.hearsay.node.join.Joins;
import dev.hearsay.node.join.Seed;
import dev.hearsay.node.join.SourceRunner;
import dev.hearsay.node.link.Connection;
import dev.hearsay.node.link.Links;
import dev.hearsay.node.partition.NodePartitions;
import dev.hearsay.node.request.Requests;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.Figures;
import dev.hearsay.node.runtime.Members;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.runtime.Reading;
import dev.hearsay.node.runtime.Readings;
import dev.hearsay.node.serf.SerfLayer;
import dev.hearsay.node.service.CheckRunner;
import dev.hearsay.node.state.NodeSharedState;
import dev.hearsay.node.state.StateStore;
import dev.hearsay.node.topic.NodeTopics;
import dev.hearsay.wire.Tags;
import dev.hearsay.wire.Trailer;
import dev.hearsay.wire.WireConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A node as the application sees it, under either driver. It posts commands to the node's loop, reads what the loop has
 * published, and passes events to listeners. Each capability is a feature ({@link FeatureList}), which this class only
 * looks up.
 *
 * @param <D> the driver
 */
@SuppressWarnings("FutureReturnValueIgnored") // The second future of a whenComplete is of no use to anybody.
public abstract class NodeCluster<D extends NodeLoop> implements Cluster {
    private final NodeSetup setup;
    /** The node's loop. */
    protected final D driver;

    private final SerfLayer serf;
    private final Members members;
    private final Joins joins;
    private final Features features;
    private final NodeSharedState state;
    private final List<ListenerQueue<ListenerEvent>> listeners = new CopyOnWriteArrayList<>();
    /** Counts the events that slow listeners have missed. */
    protected final AtomicLong listenerDropped = new AtomicLong();

    private final Callbacks callbacks;

    private final RejectedCalls rejected;
    private final List<Runnable> beforeLeave = new CopyOnWriteArrayList<>();
    private final Shutdown shutdown;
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
        this.shutdown = new Shutdown(driver);
        Callbacks given = setup.callbacks();
        FallbackExecutor following = new FallbackExecutor(setup.name(), given.following(), setup.fallback());
        this.rejected = new RejectedCalls(setup.name(), driver);
        this.callbacks = new Callbacks(following.listeners(given.executor()), following, given.failures(), rejected);
        this.promises = new Promises(setup.name(), driver, following, setup.fallback(), this::refusesCalls);
        FeatureContext context = new Context();
        this.members = new Members(driver);
        this.serf = new SerfLayer(context, listenerDropped);
        this.joins = new Joins(setup, driver, promises, this::resolve, this::callSeedSource);

        this.features = FeatureList.of(
                context, joins, this::dial, this::checkRunner, parts.store(), this::stats, this::version);
        this.state = features.get(NodeSharedState.class);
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

    /** Joins through the addresses of former members, if they still belong to this cluster. */
    public final CompletableFuture<JoinResult> rejoin(Collection<String> addresses) {
        return joins.rejoin(addresses);
    }

    // ---- what applications see

    @Override
    public ClusterMember self() {
        return members.self();
    }

    @Override
    public List<ClusterMember> members() {
        return members.all();
    }

    @Override
    public Optional<ClusterMember> member(String name) {
        return members.find(requireNonNull(name, "name is null"));
    }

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
        joins.seeds(seeds, sources);
    }

    @Override
    public Subscription listen(Listener listener) {
        return ListenerEvent.subscribe(
                requireNonNull(listener, "listener is null"), listeners, callbacks, listenerDropped, driver);
    }

    @Override
    public CompletableFuture<Void> tags(Map<String, String> tags) {
        return updateMeta(setup.meta(checkTags(tags)));
    }

    @Override
    public CompletableFuture<Void> changeTags(Map<String, String> set, Collection<String> remove) {
        Map<String, String> added = new TreeMap<>(checkTags(requireNonNull(set, "set is null")));
        List<String> removed = List.copyOf(requireNonNull(remove, "remove is null"));
        CompletableFuture<Void> result = promise();
        command(() -> {
            boolean changed = promises.attempt(result, (node, now, out) -> {
                Map<String, String> tags = new TreeMap<>(Tags.decode(node.self().meta()));
                removed.forEach(tags::remove);
                tags.putAll(added);
                node.updateMeta(setup.withProcess(setup.meta(tags), node), now, out);
            });
            if (changed) {
                driver.publish();
                complete(result, null);
            }
        });
        return result;
    }

    /** Replaces the node's metadata. */
    protected final CompletableFuture<Void> updateMeta(Bytes meta) {
        CompletableFuture<Void> result = promise();
        command(() -> {
            driver.turn((node, now, out) -> node.updateMeta(setup.withProcess(meta, node), now, out));
            driver.publish();
            complete(result, null);
        });
        return result;
    }

    @Override
    public CompletableFuture<Void> leave() {
        CompletableFuture<Void> result = promise();
        shutdown.whenLeft(() -> complete(result, null));
        command(() -> handOverAndLeave(Long.MAX_VALUE));
        return result;
    }

    @Override
    public CompletableFuture<Void> announceRestart(Duration within) {
        int seconds = restartSeconds(within);
        CompletableFuture<Void> result = promise();
        if (!wire().serf()) {
            fail(result, new IllegalStateException("a restart cannot be announced on bare memberlist: use leave"));
            return result;
        }
        shutdown.whenLeft(() -> complete(result, null));
        command(() -> prepareGoodbye(() -> {
            boolean said = promises.attempt(
                    result,
                    (node, now, out) ->
                            node.updateMeta(Trailer.announceRestart(node.self().meta(), seconds), now, out));
            if (said) {
                driver.publish();
            }
        }));
        return result;
    }

    @Override
    public Subscription beforeLeave(Runnable action) {
        beforeLeave.add(requireNonNull(action, "action is null"));
        return () -> beforeLeave.remove(action);
    }

    /** Runs the actions of {@link #beforeLeave}, hands the shared state off with their writes, and then says goodbye. */
    private void prepareGoodbye(Runnable goodbye) {
        for (Runnable action : beforeLeave) {
            try {
                action.run();
            } catch (RuntimeException e) {
                callbacks.failures().failed("beforeLeave", e);
            }
        }
        command(() -> state.handOff(shutdown.handoffNanos(), goodbye));
    }

    /** Checks the time, and rounds it up to whole seconds. */
    private static int restartSeconds(Duration within) {
        boolean positive = !requireNonNull(within, "within is null").isNegative() && !within.isZero();
        if (!positive || within.compareTo(Duration.ofSeconds(Trailer.MAX_RESTART_SECONDS)) > 0) {
            throw new IllegalArgumentException("within is " + within + ": must be more than zero, and at most "
                    + Duration.ofSeconds(Trailer.MAX_RESTART_SECONDS));
        }
        return (int) within.plusNanos(999_999_999).toSeconds();
    }

    /** Returns whether the node is closing. It still takes calls while it hands over, because that needs requests. */
    private boolean refusesCalls() {
        return shutdown.begun() && !features.handingOver();
    }

    private void handOverAndLeave(long atMostNanos) {
        features.leave(atMostNanos, () -> prepareGoodbye(this::sayGoodbye));
    }

    private void sayGoodbye() {
        onLeave();
        driver.turn((node, now, out) -> node.leave(now, out));
    }

    @Override
    public CompletableFuture<Boolean> forceLeave(String name, boolean prune) {
        requireNonNull(name, "name is null");
        CompletableFuture<Boolean> result = promise();
        command(() -> {
            boolean[] known = new boolean[1];
            driver.turn((node, now, out) -> known[0] = node.forceLeave(name, prune, now, out));
            driver.publish();
            complete(result, known[0]);
        });
        return result;
    }

    @Override
    public CompletableFuture<Void> event(String name, byte[] payload, boolean coalesce) {
        requireNonNull(name, "name is null");
        Bytes content = Bytes.of(requireNonNull(payload, "payload is null"));
        return promises.attempt((node, now, out) -> node.fire(name, content, coalesce, now, out));
    }

    @Override
    public CompletableFuture<QueryResult> query(QueryRequest request, QueryListener listener) {
        return serf.ask(requireNonNull(request, "request is null"), requireNonNull(listener, "listener is null"));
    }

    @Override
    public Partitions.Builder partitions() {
        return onSerf(NodePartitions.class, "there are no partitions on bare memberlist: use PartitionMap.of")
                .builder();
    }

    @Override
    public Keys keys() {
        return serf.keys();
    }

    @Override
    public State state() {
        return onSerf(NodeSharedState.class, "there is no shared state on bare memberlist");
    }

    @Override
    public <T> Topic<T> topic(String name, Codec<T> codec) {
        requireNonNull(name, "name is null");
        requireNonNull(codec, "codec is null");
        return features.get(NodeTopics.class).topic(name, codec);
    }

    @Override
    public Services services() {
        return onSerf(Services.class, "there are no services on bare memberlist");
    }

    @Override
    public <Q, R> CompletableFuture<R> request(String member, RequestType<Q, R> type, Q payload) {
        checkCall(member, type, payload);
        return requests().request(member, type, payload);
    }

    @Override
    public <Q> CompletableFuture<Void> send(String member, RequestType<Q, ?> type, Q payload) {
        checkCall(member, type, payload);
        return requests().send(member, type, payload);
    }

    @Override
    public <Q, R> Subscription onRequestAsync(RequestType<Q, R> type, RequestHandler<Q, CompletionStage<R>> handler) {
        requireNonNull(type, "type is null");
        requireNonNull(handler, "handler is null");
        return requests().register(type, handler);
    }

    @Override
    public <T> T feature(Class<T> type) {
        String name = requireNonNull(type, "type is null").getSimpleName();
        return type == Conditions.class
                ? features.get(type)
                : onSerf(type, "there is no feature " + name + " on bare memberlist");
    }

    /** Looks up a feature that needs Serf's layer. */
    private <F> F onSerf(Class<F> type, String refusal) {
        if (setup.bare()) {
            throw new IllegalStateException(refusal);
        }
        return features.get(type);
    }

    private static void checkCall(String member, RequestType<?, ?> type, Object payload) {
        requireNonNull(member, "member is null");
        requireNonNull(type, "type is null");
        requireNonNull(payload, "payload is null");
    }

    private Requests requests() {
        return onSerf(Requests.class, "there are no requests on bare memberlist");
    }

    /** Returns the links to other members, which belong to the loop. Any thread. */
    protected final Links links() {
        return features.get(FeatureList.LinkFeature.class).links();
    }

    @Override
    public CompletableFuture<Optional<Coordinate>> coordinate(String member) {
        requireNonNull(member, "member is null");
        return promises.ask((node, now) -> Optional.ofNullable(node.coordinate(member)));
    }

    @Override
    public CompletableFuture<Map<String, Coordinate>> coordinates() {
        return promises.ask(Figures::coordinates);
    }

    @Override
    public CompletableFuture<Optional<Duration>> roundTrip(String one, String other) {
        requireNonNull(one, "one is null");
        requireNonNull(other, "other is null");
        return promises.ask((node, now) -> Figures.roundTrip(node, one, other));
    }

    @Override
    public CompletableFuture<OptionalDouble> phi(String member) {
        requireNonNull(member, "member is null");
        return promises.ask((node, now) -> {
            Double phi = Figures.phi(node, now).get(member);
            return phi == null ? OptionalDouble.empty() : OptionalDouble.of(phi);
        });
    }

    @Override
    public CompletableFuture<List<Suspected>> suspicions() {
        return promises.ask(Suspected::of);
    }

    @Override
    public CompletableFuture<Map<String, Double>> phi() {
        return promises.ask(Figures::phi);
    }

    @Override
    public WireConfig wire() {
        return driver.wire();
    }

    @Override
    public void wire(UnaryOperator<WireConfig> change) {
        requireNonNull(change, "change is null");
        driver.wire(before -> requireNonNull(change.apply(before), "change has returned null"));
    }

    @Override
    public Map<String, String> stats() {
        return Figures.print(figures());
    }

    /** Returns the {@link #stats} as values: each a {@code Long}, a {@code Boolean} or a word. */
    public final Map<String, Object> figures() {
        Map<String, Object> figures =
                Figures.byName(driver.snapshot(), driver.wire(), listenerDropped.get(), kept(), state.figures());
        features.addFigures(figures);
        joins.addFigures(figures);
        return figures;
    }

    /** Hands out a reading at once and then each second. The reader runs on the loop, and must not block. */
    public final Subscription readEachSecond(Consumer<Reading> reader) {
        Readings readings = new Readings(driver, state, reader);
        command(readings::begin);
        return readings;
    }

    @Override
    public CompletableFuture<Void> closed() {
        return closed;
    }

    @Override
    public void close() {
        // The other half of the time is for the goodbye.
        shutdown.begin(() -> handOverAndLeave(shutdown.goodbyeNanos() / 2), stop -> {
            if (features.closingNanos() > 0) {
                features.afterClosing(() -> driver.execute(stop));
            } else {
                stop.run();
            }
        });
    }

    /**
     * Makes {@link #close()} leave first, for at most this long. With zero, the default, it stops at once.
     *
     * @throws IllegalArgumentException if it is negative
     */
    public final void leaveOnClose(Duration atMost) {
        shutdown.goodbyeWithin(atMost);
    }

    /** Returns how many nanoseconds {@link #close()} may take to hand over and say goodbye. */
    protected final long goodbyeNanos() {
        return Math.max(shutdown.goodbyeNanos(), features.closingNanos());
    }

    @Override
    public String toString() {
        return setup.name() + " at " + driver.snapshot().self().address() + (closed.isDone() ? " (closed)" : "");
    }

    /** See {@link NodeLoop#command}. */
    protected final void command(Runnable action) {
        driver.command(action);
    }

    /** See {@link Promises#make()}. */
    protected final <T> CompletableFuture<T> promise() {
        return promises.make();
    }

    /** See {@link Promises#complete}. */
    protected final <T> void complete(CompletableFuture<T> future, @Nullable T value) {
        promises.complete(future, value);
    }

    /** See {@link Promises#fail}. */
    protected final void fail(CompletableFuture<?> future, Throwable failure) {
        promises.fail(future, failure);
    }

    /** Returns the node's name. */
    protected final String name() {
        return setup.name();
    }

    /** Returns where the application's listeners run. */
    protected final Callbacks callbacks() {
        return callbacks;
    }

    /** Returns the shared state, which the driver starts with the node. */
    protected final NodeSharedState shared() {
        return state;
    }

    /** Returns the tags, or throws an exception that says where a null is. */
    private static Map<String, String> checkTags(Map<String, String> tags) {
        requireNonNull(tags, "tags is null").forEach((key, value) -> {
            requireNonNull(key, "a key in tags is null");
            requireNonNull(value, () -> "the value of '" + key + "' in tags is null");
        });
        return tags;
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
            return NodeCluster.this.links();
        }

        @Override
        public NavigableMap<EntryId, Entry> entries() {
            return state.entries();
        }

        @Override
        public long poolMillis() {
            return state.poolMillis();
        }

        @Override
        public <Q, R> CompletableFuture<R> request(String member, RequestType<Q, R> type, Q payload) {
            return NodeCluster.this.request(member, type, payload);
        }

        @Override
        public <Q, R> Subscription onRequest(RequestType<Q, R> type, RequestHandler<Q, CompletionStage<R>> handler) {
            return onRequestAsync(type, handler);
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
        public boolean joining() {
            return joins.underWay();
        }

        @Override
        public boolean closed() {
            return closed.isDone();
        }
    }

    /** Passes the node's events to the features, the driver and the listeners. On the loop. */
    private final class Dispatcher implements NodeHost {
        @Override
        public Connection.Listener onLink(Connection connection) {
            return links().accept(connection);
        }

        @Override
        public boolean onState(Event event) {
            if (event instanceof Event.StateChanged change) {
                Entry entry = change.after() == null ? change.before() : change.after();
                if (entry != null && entry.id().kind() == StateKind.FACT) {
                    features.onFact(entry.id());
                }
            }
            return state.on(event);
        }

        @Override
        public void onTurnEnd() {
            state.publishTime(features::onFact);
            features.onTurnEnd();
        }

        @Override
        public void onEvents(List<Event> events) {
            features.onEvents(events);
            List<ListenerEvent> news = new ArrayList<>(events.size());
            for (Event event : events) {
                onSaid(event);

                IncomingQuery query = serf.on(event);
                if (query != null || ListenerEvent.concerns(event)) {
                    news.add(new ListenerEvent(event, query));
                } else if (event instanceof Event.LeaveCompleted) {
                    tell(news);
                    joins.withdraw(shutdown::onLeft);

                } else {
                    onUpper(event);
                }
            }
            tell(news);
            onAllSaid();
            joins.onChange();
        }

        private void tell(List<ListenerEvent> news) {
            listeners.forEach(listener -> listener.offerNews(news));
            news.clear();
        }

        @Override
        public void onStopped(@Nullable Throwable cause) {
            shutdown.onStopped();
            joins.stop();
            if (cause != null) {
                driver.conditions()
                        .raiseQuietly(ConditionKind.BROKEN, String.valueOf(cause.getMessage()), "restart the process");
            }
            CompletableFuture<Void> stopped = features.stop();
            promises.close();
            onStop().thenCombine(stopped, (a, b) -> b)
                    .thenRun(rejected::close)
                    .thenCompose(ignored -> onClosed())
                    .thenRun(() -> {
                        if (cause == null) {
                            complete(closed, null);
                        } else {
                            fail(closed, cause);
                        }
                    });
        }
    }
}
