package dev.hearsay.node.partition;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.api.internal.HearsayStateException;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.PartitionChange;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.api.partition.PartitionSettings;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.node.callback.Callbacks;
import dev.hearsay.node.callback.ListenerQueue;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.request.Requests;
import dev.hearsay.node.service.NodeServices;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps one map current on the node's loop, and tells listeners. */
final class LivePartitions implements Partitions {
    private static final Logger log = LoggerFactory.getLogger(LivePartitions.class);

    /** The pause between two computations grows with their cost, so that churn cannot occupy the loop. */
    private static final long PAUSE_NANOS_PER_COPY = 10_000;

    /** Both the cost of a computation and the rate of changes in a deploy grow with the number of members. */
    static final long PAUSE_NANOS_PER_MEMBER = 500_000;

    private static final long MIN_PAUSE_NANOS = 10_000_000;

    /** A map lacks members at many starts and stops, so a warning is logged once it has lasted so long at a ready member. */
    private static final long WARNING_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** How often the loads are checked while a future waits for them. A guess that adds little to a start. */
    private static final long LOADED_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** How long a silent seed delays the shutdown of a map's last member: enough for one lost attempt to connect. */
    private static final long HEIR_SEARCH_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final FeatureContext context;
    private final Callbacks callbacks;
    private final NodePartitions node;
    private final String name;
    private final @Nullable String service;
    private final List<Watch> watches = new CopyOnWriteArrayList<>();
    private final @Nullable HandoffDriver handoff;
    private final KeyRequests requests;
    private final Runnable onJoined = this::onMembersChanged;
    private final Participation participation;

    /** Completes on the loop when a closed map has handed over. */
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    private final List<CompletableFuture<Void>> awaitingLoads = new ArrayList<>();
    private final CompletableFuture<Void> closedFuture;
    private volatile PartitionMap map;

    /** Whether {@link #map} dates from after the join. Before that, a member would take all keys for its own. */
    private volatile boolean joined;

    private volatile boolean closed;
    private volatile Cluster.Subscription following = () -> {};
    private final Set<String> warned = new TreeSet<>();

    /** The map's warnings that have lasted since the last look, at which the member was ready. */
    private final Set<String> lasting = new TreeSet<>();

    private @Nullable CompletableFuture<Void> heirSearch;
    private boolean scheduled;
    private boolean lookDue;
    private boolean leaving;
    private long nextRefresh;

    /** @param service selects the members; null for no such selection */
    LivePartitions(
            FeatureContext context,
            Callbacks callbacks,
            NodePartitions node,
            String name,
            @Nullable String service,
            boolean amongServing,
            PartitionSettings settings,
            @Nullable HandoffSettings handoff) {
        this.context = context;
        this.callbacks = callbacks;
        this.node = node;
        this.name = name;
        this.service = service;
        this.joined = context.lifecycle().reads().isOpen();
        this.map = PartitionMap.of(
                context.members().all(),
                settings,
                amongServing ? all -> ServingMembers.of(select(all), settings) : this::select);
        this.nextRefresh = context.loop().nanoTime();
        this.handoff = handoff == null ? null : new HandoffDriver(context, handoff, map, node);
        this.requests = new KeyRequests(context, name, this::current);
        this.participation = new Participation(context, name);
        this.closedFuture = context.loop().promise();
    }

    /** Begins to follow the service that selects the members, if there is one. Any thread. */
    void followService() {
        if (service != null) {
            following = context.feature(NodeServices.class).follow(service, this::onMembersChanged);
        }
    }

    String name() {
        return name;
    }

    @Nullable String service() {
        return service;
    }

    @Nullable HandoffDriver handoff() {
        return handoff;
    }

    /** Returns whether this map is open, and has a handoff of that name. Any thread. */
    boolean handsOver(String other) {
        return handoff != null && !closed && name.equals(other);
    }

    Participation participation() {
        return participation;
    }

    /** Returns whether this member takes part by listing the name in its {@link HoldsTag}. Any thread. */
    boolean isListedInTag() {
        return handsOver(name) && isAmongHolders();
    }

    boolean isAmongHolders() {
        return map.settings().among().containsKey(HOLDS_TAG);
    }

    /** Returns whether the map has a handoff, and can assign partitions to this member. */
    boolean isExpectedToHold() {
        return handoff != null && map.members().contains(context.name());
    }

    /** Applies the selections that the settings cannot express. Any thread. */
    private List<ClusterMember> select(Collection<ClusterMember> all) {
        String closedTag = NodePartitions.closedTag(name);
        Stream<ClusterMember> members =
                all.stream().filter(member -> !member.tags().containsKey(closedTag));
        if (service == null) {
            return members.toList();
        }
        NodeServices services = context.feature(NodeServices.class);
        Set<String> listed = services.knownInstances(service).stream()
                .map(ServiceInstance::member)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        return members.filter(
                        member -> listed.contains(member.name()) || services.offersUnlisted(member.name(), service))
                .toList();
    }

    /** On the loop: completes when the node may leave. */
    CompletableFuture<Void> leave(long budgetNanos) {
        leaving = true;
        return handoff == null ? CompletableFuture.completedFuture(null) : handoff.leave(budgetNanos, !closed);
    }

    /** On the loop: discards the stranded states if the current map has no heir. Returns whether none is left. */
    boolean finishLeave() {
        if (handoff != null && !scheduled) {
            handoff.discardWithoutHeir();
        }
        return handoff == null || !handoff.isStranded();
    }

    /** On the loop: completes when the last callbacks have run, or had their time. */
    CompletableFuture<Void> onNodeStopped(long budgetNanos) {
        detach();
        return handoff == null
                ? CompletableFuture.<Void>completedFuture(null).thenRun(this::end)
                : handoff.onNodeStopped(budgetNanos).thenRun(this::end);
    }

    private void end() {
        if (ended.complete(null)) {
            following.close();
            node.remove(this);
            context.promises().complete(closedFuture, null);
        }
    }

    /** On the loop. */
    void onMembersChanged() {
        if (!scheduled) {
            scheduled = true;
            context.loop()
                    .schedule(
                            this::refresh,
                            Math.max(0, nextRefresh - context.loop().nanoTime()));
        }
    }

    private void refresh() {
        scheduled = false;
        if (ended.isDone() || context.loop().stopped()) {
            return;
        }
        PartitionMap before = map;
        PartitionMap after = before.withMembers(context.members().all());
        map = after;
        joined = joined || !context.lifecycle().reads().postpones(onJoined);
        long pause = Math.max(
                MIN_PAUSE_NANOS, PAUSE_NANOS_PER_MEMBER * after.members().size());
        if (!after.equals(before)) {
            pause = Math.max(
                    pause,
                    PAUSE_NANOS_PER_COPY * after.count() * after.settings().replicas());
            watches.forEach(watch -> watch.queue.offer(after));
        }
        nextRefresh = context.loop().nanoTime() + pause;
        warned.retainAll(mapWarnings(after));
        lasting.retainAll(mapWarnings(after));
        if (!lookDue) {
            logLastingWarnings();
        }
        if (handoff != null && !handoff.hasEnded()) {
            boolean changed = !leaving && participation.decide(after);
            handoff.follow(after, stage());
            if (changed) {
                node.onParticipationChanged();
            }
            if (changed && participation.standsBack()) {
                // Its handlers are likely to fail slowly, and each one would delay the move further.
                handoff.releaseAll();
            }
        }
    }

    private Arrival.Stage stage() {
        if (seeksHeir()) {
            return Arrival.Stage.SEEKING_HEIR;
        }
        return participation.isHeld() ? Arrival.Stage.HELD : node.arrival();
    }

    /** On the loop: a call waits for these partitions, so this member acquires its share before the end of its start. */
    void onNeeded() {
        if (participation.need()) {
            onMembersChanged();
        }
    }

    /**
     * Asks the seeds once when the map of a leaving member is empty, and returns whether their answers are due. New
     * members may have bootstrapped without meeting this one, as a restarted sole seed does.
     */
    private boolean seeksHeir() {
        if (heirSearch == null && leaving && map.members().isEmpty()) {
            heirSearch = context.askSeeds(HEIR_SEARCH_NANOS);
            var _ = heirSearch.thenRun(this::onMembersChanged);
        }
        return heirSearch != null && !heirSearch.isDone();
    }

    private void logLastingWarnings() {
        boolean ready = context.lifecycle().phase() == Phase.READY && !leaving && !closed;
        List<String> fresh = mapWarnings(map);
        fresh.removeAll(warned);
        List<String> due = fresh.stream().filter(lasting::contains).toList();
        if (ready && !due.isEmpty()) {
            String more = due.size() == 1 ? "" : " (and " + (due.size() - 1) + " more in map().warnings())";
            log.warn("{}: partitions: {}{}", context.name(), due.get(0), more);
            warned.addAll(due);
            fresh.removeAll(due);
        }
        lasting.clear();
        if (ready) {
            lasting.addAll(fresh);
        }
        lookDue = !fresh.isEmpty() && !closed;
        if (lookDue) {
            context.loop().schedule(this::logLastingWarnings, WARNING_NANOS);
        }
    }

    private List<String> mapWarnings(PartitionMap current) {
        List<String> all = new ArrayList<>(current.warnings());
        if (service != null && current.members().isEmpty()) {
            all.set(0, all.get(0) + ". It must also have an instance of the service '" + service + "'");
        }
        if (isAmongHolders() && current.members().isEmpty()) {
            all.set(0, all.get(0) + ". A member gets that tag when it builds '" + name + "' with callbacks");
        }
        return all;
    }

    @Override
    public PartitionMap map() {
        if (joined) {
            return map;
        }
        context.lifecycle().reads().check();
        return map.withMembers(context.members().all());
    }

    /** Returns the map that the handoff follows, even before the join. */
    PartitionMap current() {
        return map;
    }

    List<Integer> owned() {
        return map.ownedBy(context.name());
    }

    @Override
    public int partition(String key) {
        return map.partition(key);
    }

    @Override
    public boolean isMine(String key) {
        PartitionMap current = map();
        return current.owns(context.name(), current.partition(key));
    }

    @Override
    public List<Integer> mine() {
        return map().ownedBy(context.name());
    }

    @Override
    public CompletableFuture<Void> loaded() {
        if (handoff != null) {
            node.refuseOwnBuilder(name);
        }
        context.lifecycle().beginJoin();
        CompletableFuture<Void> result = context.promises().make();
        context.loop().command(() -> {
            awaitingLoads.add(result);
            if (awaitingLoads.size() == 1) {
                checkLoads();
            }
        });
        return result;
    }

    private void checkLoads() {
        if (participation.await()) {
            onMembersChanged();
        }
        if (closed || leaving) {
            failLoads(Verdict.REFUSED, "are closed, or their member is shutting down");
        } else if (handoff != null && owned().stream().anyMatch(handoff.application::keepsFailingWithoutData)) {
            failLoads(Verdict.NOT_NOW, "have not all loaded, because onAcquire has thrown an exception: see the log");
        } else if (!isLoaded()) {
            context.loop().schedule(this::checkLoads, LOADED_POLL_NANOS);
        } else {
            awaitingLoads.forEach(future -> context.promises().complete(future, null));
            awaitingLoads.clear();
        }
    }

    private void failLoads(Verdict verdict, String problem) {
        IllegalStateException failure = new HearsayStateException(verdict, "partitions '" + name + "' " + problem);
        awaitingLoads.forEach(future -> context.promises().fail(future, failure));
        awaitingLoads.clear();
    }

    private boolean isLoaded() {
        return node.arrival() == Arrival.Stage.ARRIVED
                && !scheduled
                && (handoff == null
                        || (!participation.isHeld() && owned().stream().allMatch(handoff::isLoaded)));
    }

    @Override
    public Cluster.Subscription listen(Consumer<? super PartitionChange> listener) {
        Watch watch = new Watch(requireNonNull(listener, "listener is null"));
        watches.add(watch);
        // The map may have changed before the watch was in the list.
        context.loop().execute(() -> watch.queue.offer(map));
        return watch.queue;
    }

    @Override
    public List<String> warnings() {
        List<String> all = mapWarnings(map);
        if (handoff != null) {
            all.addAll(handoff.log.warnings());
        }
        return List.copyOf(all);
    }

    @Override
    public <Q, R> CompletableFuture<R> request(String key, RequestType<Q, R> type, Q payload) {
        requireNonNull(key, "key is null");
        requireNonNull(type, "type is null");
        requireNonNull(payload, "payload is null");
        node.refuseOwnBuilder(name);
        context.lifecycle().beginJoin();
        // A key has no owner before the join, which may outlast the request's timeout.
        context.lifecycle().awaitJoin();
        return closed
                ? CompletableFuture.failedFuture(
                        new HearsayStateException(Verdict.REFUSED, new Subject(name) + " are closed"))
                : requests.start(key, type, payload);
    }

    @Override
    public <Q, R> CompletableFuture<Map<String, R>> requestReplicas(
            String key, int needed, RequestType<Q, R> type, Q payload) {
        requireNonNull(key, "key is null");
        requireNonNull(type, "type is null");
        requireNonNull(payload, "payload is null");
        if (closed) {
            return CompletableFuture.failedFuture(
                    new HearsayStateException(Verdict.REFUSED, new Subject(name) + " are closed"));
        }
        context.lifecycle().awaitJoin();
        if (!context.lifecycle().reads().isOpen()) {
            // The map of a member that has not joined names the wrong replicas.
            return CompletableFuture.failedFuture(
                    new HearsayStateException(Verdict.NOT_NOW, "this member has not joined its cluster yet"));
        }
        PartitionMap current = map();
        return context.feature(Requests.class).request(current.ownersOf(current.partition(key)), needed, type, payload);
    }

    @Override
    public CompletableFuture<Void> closed() {
        return closedFuture;
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            detach();
            context.loop().submit(this::handOverAndEnd);
        }
    }

    private void handOverAndEnd() {
        leaving = true;
        if (handoff == null) {
            end();
        } else if (!context.loop().stopped()) {
            node.onClosing(this);
            var _ = handoff.close().thenRun(this::end);
        }
    }

    private void detach() {
        closed = true;
        watches.forEach(watch -> watch.queue.close());
    }

    /** Only the latest map waits for a busy listener. */
    private final class Watch {
        private final ListenerQueue<PartitionMap> queue;
        private PartitionMap told = map;

        Watch(Consumer<? super PartitionChange> listener) {
            this.queue = new ListenerQueue<>(next -> tell(listener, next), 1, callbacks, () -> watches.remove(this));
        }

        private void tell(Consumer<? super PartitionChange> listener, PartitionMap next) {
            PartitionMap before = told;
            if (before.version() != next.version()) {
                told = next;
                listener.accept(new PartitionChange(before, next));
            }
        }
    }
}
