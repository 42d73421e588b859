package dev.hearsay.node.state;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.MemberFact;
import dev.hearsay.api.Propagation;
import dev.hearsay.api.State;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateListener;
import dev.hearsay.api.internal.LocalState;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.Reach;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.membership.OwnLineage;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.SharedState;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.Views;
import dev.hearsay.core.state.exchange.StateHandoff;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.Checkup;
import dev.hearsay.node.feature.Feature;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.NoDataYet;
import dev.hearsay.node.request.Requests;
import dev.hearsay.node.runtime.CallLimiter;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.HeapBudget;
import dev.hearsay.node.state.confirm.ConfirmQueue;
import dev.hearsay.node.state.confirm.Confirmation;
import dev.hearsay.node.state.confirm.Confirmations;
import dev.hearsay.node.state.store.StateLog;
import dev.hearsay.node.state.store.StateOrigin;
import dev.hearsay.node.state.store.StateStore;
import dev.hearsay.node.state.store.StoreWatch;
import dev.hearsay.node.state.store.StoredEntries;
import dev.hearsay.node.state.transfer.DelayHistogram;
import dev.hearsay.node.state.transfer.LocalReplica;
import dev.hearsay.node.state.transfer.RecentEntries;
import dev.hearsay.node.state.transfer.ReplicationWatch;
import dev.hearsay.node.state.transfer.StateTransfers;
import dev.hearsay.node.state.transfer.SyncProgress;
import dev.hearsay.node.state.transfer.Tickets;
import dev.hearsay.node.state.view.EntriesView;
import dev.hearsay.node.state.view.PublishedEntries;
import dev.hearsay.node.state.watch.MapFeed;
import dev.hearsay.node.state.watch.StateWatchers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's shared state, behind the {@link NodeState} that its application sees. Reads use the entries that the last turn has published. A write
 * goes to the core on the loop, and completes when the store has it.
 */
public final class NodeSharedState implements Feature, LocalReplica, LocalState, MapFeed {
    private final FeatureContext context;
    private final HeapBudget budget;
    private final StateConfig config;
    private final WritePace pace;
    private final PublishedEntries entries = new PublishedEntries();
    private final StateWatchers watchers;
    private final LiveFacts liveFacts;
    private final UnreadableValues unreadable;
    private volatile @Nullable SetAliases setAliases;
    private final StoredEntries stored;
    private final SyncProgress sync;
    private final StateLog stateLog;
    private final StateOrigin origin = new StateOrigin();
    private final ReplicationWatch replication;
    private final ClusterClock clock;
    private final DelayHistogram delays = new DelayHistogram();
    private final RecentEntries recent;
    private final @Nullable StateStore store;
    private final @Nullable StoreWatch storeWatch;

    /** Made on first use, like the next, because many members never write. */
    private @Nullable StateWriter writer;

    private @Nullable RegisterUpdates updates;

    /** On the loop, like the fields below. */
    @SuppressWarnings("NullAway.Init") // Since begin().
    private SharedState core;

    private @Nullable Confirmations confirmations;
    private @Nullable ConfirmQueue confirmQueue;
    private @Nullable Tickets tickets;
    private @Nullable AbsentReplicas absent;
    private @Nullable BooleanSupplier holdsLease;

    /** Made at the first refusal, and read on any thread. */
    private volatile @Nullable RefusedValues refused;

    /** Made with the writer, on any thread. */
    private volatile @Nullable RoomShare share;

    private boolean arriving = true;

    /** Whether this process has ever shared its state with another member. */
    private volatile boolean hadPartners;

    private boolean changed;

    /** The time of this turn's first change. */
    private long turnMillis;

    private long beganAt;
    private boolean begun;

    /** What the budget knows of the entries. */
    private long countedBytes;

    private final List<Runnable> afterHandoff = new ArrayList<>();

    /**
     * Makes an empty state. {@link #begin} starts it.
     *
     * @param store null for none
     */
    public NodeSharedState(FeatureContext context, @Nullable StateStore store) {
        this.context = context;
        this.recent = new RecentEntries(context.loop().nanoTime());
        this.budget = context.loop().budget();
        this.config = context.setup().state();
        this.clock = new ClusterClock(context.loop());
        this.store = store;
        this.storeWatch = store == null ? null : new StoreWatch(store, context.loop());
        this.watchers = new StateWatchers(context);
        this.liveFacts = new LiveFacts(context, this);
        this.unreadable = new UnreadableValues(context);
        this.pace = new WritePace(config.maxBacklogBytes(), config.maxBytes());
        this.stateLog = new StateLog(context.name(), config, context.loop().conditions());
        this.stored = new StoredEntries(store, stateLog);
        this.sync = new SyncProgress(context, then -> tickets().take(then));
        this.replication = new ReplicationWatch(context.loop(), config);
    }

    /** Sets what saves entries before they are dropped, and returns a sentence that says where. Call it before {@link #begin}. */
    public void setAsideWith(Function<List<Entry>, String> saver) {
        stored.setAsideWith(saver);
    }

    /** Lets the member merge whole with any cluster, however old its file is. For members that meet only now and then. */
    public void mergeWithAnyCluster() {
        context.loop().command(() -> core.lineage().end());
    }

    /** Makes the member one of the cluster with that id, without a join. For a simulation that starts converged. */
    public void assumeCluster(long id) {
        context.loop().command(() -> core.lineage().assume(id));
    }

    /** On the loop: returns what the member knows of the cluster that it comes from. */
    public OwnLineage lineage() {
        return core.lineage();
    }

    /** Lets the member confirm the writes and cooldowns of other members, and keep their tickets. */
    public static void answer(FeatureContext context, Requests requests) {
        Confirmations.answer(
                requests, () -> context.feature(NodeSharedState.class).confirmations());
        Tickets.answer(requests, () -> context.feature(NodeSharedState.class).tickets());
    }

    // ---- on the loop

    /** Lets writes wait for the voters of leases, whenever that test says that this member holds one. */
    public void awaitVotersWhile(BooleanSupplier holdsLease) {
        this.holdsLease = holdsLease;
    }

    public Confirmations confirmations() {
        if (confirmations == null) {
            confirmations =
                    new Confirmations(context, this, storeWatch, () -> holdsLease != null && holdsLease.getAsBoolean());
        }
        return confirmations;
    }

    private Tickets tickets() {
        if (tickets == null) {
            tickets = new Tickets(context, core);
        }
        return tickets;
    }

    private ConfirmQueue confirmQueue() {
        if (confirmQueue == null) {
            confirmQueue = new ConfirmQueue(context, core, confirmations());
        }
        return confirmQueue;
    }

    @Override
    public void onEvents(List<Event> events) {
        liveFacts.onEvents();
        for (Event event : events) {
            if (event instanceof Event.MemberEvent about
                    && (about.member().claimed() == MemberState.SUSPECT
                            || about.member().claimed() == MemberState.DEAD)) {
                core.shares().onSilence();
                absent().watch();
            } else if (event instanceof Event.ReachChanged changed && changed.reach() == Reach.ALONE) {
                context.loop().command(confirmations()::onAlone);
            }
        }
    }

    private void compareWithAny() {
        context.loop().turn((node, now, out) -> core.compareWithAny(now, out));
    }

    private AbsentReplicas absent() {
        if (absent == null) {
            absent = new AbsentReplicas(context, core);
        }
        return absent;
    }

    /** A newcomer keeps all deletions until it has been told who is absent. */
    private void followArrival() {
        if (arriving == context.lifecycle().phase().arriving()) {
            return;
        }
        arriving = !arriving;
        if (arriving || core.hasPartners() || absent != null) {
            core.keepDeletionsSince(0, false);
            absent().watch();
        } else {
            core.keepDeletionsSince(Long.MAX_VALUE, false);
        }
    }

    /** Restores the stored entries, before the node starts. */
    public void begin(SharedState state, long now, Outbox out) {
        core = state;
        state.carryWith(context.feature(StateTransfers.class));
        watchers.begin(state);
        beganAt = now;
        state.onClock(context.loop().wallMillis(), now);
        if (store == null || store.writtenBy().isEmpty()) {
            origin.onEmptyStart(context.loop().wallMillis());
        }
        state.keepDeletionsSince(0, false);
        stored.restore(state, now, out);
        begun = true;
    }

    /** Handles an event, and returns whether it was about shared state. */
    @SuppressWarnings("IfChainToSwitch") // A switch would generate a class, and load those of all cases, at each start.
    public boolean on(Event event) {
        if (event instanceof Event.StateChanged change) {
            onChanged(change);
        } else if (event instanceof Event.MemberEvent) {
            // A start brings such an event, and need not load the classes below.
            return false;
        } else if (event instanceof Event.StateProgress progress) {
            sync.onProgress(progress.complete());
            watchers.onProgress(progress);
        } else if (event instanceof Event.StateSynced synced) {
            sync.onSynced();
            if (share != null) {
                share.onSynced();
            }
            if (refused != null) {
                refused.onCaughtUp(core);
            }
            stored.onSynced(synced.stamp(), core);
        } else if (event instanceof Event.StateCompared compared) {
            sync.onCompared(compared);
        } else if (event instanceof Event.StateClockApart apart) {
            clock.log(apart, core);
        } else if (event instanceof Event.StateSetAside aside) {
            stored.onSetAside(aside);
        } else if (event instanceof Event.StateHandedOff) {
            afterHandoff.forEach(context.loop()::command);
            afterHandoff.clear();
        } else {
            if (event instanceof Event.StateFull full) {
                refused = refused == null ? new RefusedValues(context) : refused;
                refused.onRefused(full.entry(), core);
            }
            return stateLog.on(event, context.loop().nanoTime());
        }
        return true;
    }

    private void onChanged(Event.StateChanged change) {
        Entry after = change.after();
        watchers.onChanged(change);
        entries.apply(change, entries());
        origin.onChanged(after);
        if (recent.isComplete() && after != null) {
            noteIfRecent(after);
        }
        if (!changed) {
            changed = true;
            turnMillis = poolMillis();
        }
        if (begun) {
            stored.onChanged(change, core);
            if (storeWatch != null && after != null) {
                storeWatch.onChanged(after.bytes());
            }
            if (share != null && after != null) {
                share.onPut(change.before(), after, after.writer() == core.replica());
            }
            countDelay(change.before(), after);
        }
    }

    private void noteIfRecent(Entry entry) {
        // A stored entry may be the last copy of a confirmed write, however old it is.
        boolean settled = sync.hasSynced() || !recent.isYoung(context.loop().nanoTime());
        if (!begun || (settled && !context.lifecycle().phase().arriving())) {
            recent.end();
        } else {
            recent.onChanged(entry, poolMillis());
        }
    }

    /** Another form of a known version, such as a counter's prolonged share, has that version's time. */
    private void countDelay(@Nullable Entry before, @Nullable Entry entry) {
        if (entry != null && entry.writer() != core.replica() && (before == null || before.time() != entry.time())) {
            long written = HybridClock.millis(entry.time());
            if (written >= core.wallMillis(beganAt)) {
                delays.count(turnMillis - written);
            }
        }
    }

    @Override
    public RecentEntries recentEntries() {
        return recent;
    }

    @Override
    public boolean isFetchIdleFor(long nanos) {
        return !core.vitals().fetching() && isFetchQuietFor(nanos);
    }

    /** On the loop: returns whether no chunk of a fetch has arrived for that time. */
    public boolean isFetchQuietFor(long nanos) {
        return sync.isQuietFor(nanos);
    }

    @Override
    public boolean isInFirstFetch() {
        return sync.isInFirstFetch();
    }

    /** On the loop: returns the core's handoff. Whatever takes an outbox needs a turn. */
    public StateHandoff handoff() {
        List<StateHandoff> found = new ArrayList<>(1);
        context.loop().turn((node, now, out) -> found.add(node.state().handoff()));
        return found.get(0);
    }

    /** On the loop: runs {@code then} when a member that stays has everything, or the core has given up. */
    public void handOff(Runnable then) {
        CompletableFuture<Void> deposited = tickets().depositAll();
        afterHandoff.add(() -> {
            var _ = deposited.thenRun(then);
        });
        context.loop().turn((node, now, out) -> node.handOffState(Long.MAX_VALUE, now, out));
    }

    /** Names the store's thread, which must not run the application's chained functions. */
    public void keepCallbacksOff(BooleanSupplier isStoreThread) {
        context.promises().keepOff(isStoreThread);
    }

    /** Returns whether the member has a store, even one that fails. */
    public boolean hasStore() {
        return store != null;
    }

    /** Returns whether a working store keeps the entries. */
    public boolean isStored() {
        return store != null
                && !context.loop().conditions().has(ConditionKind.STORE_MISSING)
                && !context.loop().conditions().has(ConditionKind.STORE_FAILING);
    }

    @Override
    public void examine(Checkup checkup) {
        StateChecks.examine(context.setup(), core.vitals(), store != null, checkup);
    }

    /** Closes the store, and completes when everything is saved. */
    @Override
    public CompletableFuture<Void> stop() {
        // These writes have taken place, and must not fail with the node.
        pace.release(0);
        if (share != null) {
            share.release();
        }
        watchers.stop();
        return store == null ? CompletableFuture.completedFuture(null) : store.close();
    }

    /** Publishes the turn's changes, and then tells the watchers. */
    @Override
    public void onTurnEnd() {
        stored.onTurnEnd(core);
        stateLog.endTurn();
        if (changed) {
            changed = false;
            long bytes = core.vitals().bytes();
            budget.count(bytes - countedBytes);
            countedBytes = bytes;
            entries.publish(core.snapshot());
            delays.publish();
            stateLog.onSize(core, context.loop().nanoTime());
        }
        watchers.onTurnEnd();
        if (begun) {
            pace.release(core.backlog());
            replication.onTurnEnd(core);
            followArrival();
            if (!hadPartners && core.hasPartners()) {
                hadPartners = true;
            }
            if (refused != null && refused.any() && !core.hasPartners()) {
                refused.onCaughtUp(core);
            }
        }
    }

    @Override
    public NavigableMap<EntryId, Entry> entries() {
        return core.entries();
    }

    @Override
    public SharedState core() {
        return core;
    }

    /** Publishes the cluster's time. If it has jumped back, names each member's first fact, as facts may have looked expired. */
    public void publishTime(Consumer<EntryId> readAgain) {
        if (begun && clock.publish(core)) {
            Views.collections(entries(), StateKind.FACT)
                    .forEach(member -> readAgain.accept(EntryId.first(StateKind.FACT, member)));
        }
    }

    @Override
    public boolean hasCaughtUp() {
        return sync.hasSynced() || !core.hasPartners();
    }

    // ---- on any thread

    @Override
    public long poolMillis() {
        return clock.millis();
    }

    /** Returns the time by which facts expire, in milliseconds since 1970. */
    public long factMillis() {
        return clock.factMillis();
    }

    /** Returns the writer whose writes wait for the confirmation. */
    public StateWriter writer(Confirmation confirmation) {
        return writer().confirming(new StateWriter.Confirmer(confirmation, this::confirmQueue));
    }

    @Override
    public boolean isReadable() {
        return context.lifecycle().reads().isOpen();
    }

    @Override
    public Subscription watch(StateListener listener) {
        return watchers.addEarly(listener);
    }

    @Override
    public CompletableFuture<Cluster.Subscription> feed(String map, Consumer<StateChange> listener) {
        return watchers.feed(map, listener);
    }

    @Override
    public EntriesView snapshot() {
        return entries.view(poolMillis(), factMillis());
    }

    /** Returns all entries as of the end of the last turn. */
    NavigableMap<EntryId, Entry> published() {
        return entries.published();
    }

    /** Returns a value to the application. */
    @Nullable Bytes read(EntryId id) {
        context.lifecycle().reads().check();
        Bytes value = value(id);
        if (value == null && isIncomplete()) {
            throw cannotTell();
        }
        return value;
    }

    /** Reads the clock only for a value that expires. */
    @Override
    public @Nullable Bytes value(EntryId id) {
        Entry entry = published().get(id);
        return entry != null && entry.holds(entry.expires() == 0 ? 0 : poolMillis()) ? entry.value() : null;
    }

    /** Returns the published versions of a register's values. */
    List<Entry> versions(String register) {
        context.lifecycle().reads().check();
        long now = poolMillis();
        List<Entry> versions = Views.collection(published(), StateKind.REGISTER, register).stream()
                .filter(version -> version.holds(now))
                .toList();
        if (versions.isEmpty() && isIncomplete()) {
            throw cannotTell();
        }
        return versions;
    }

    /** Returns whether the member has arrived, and has met another one that shares state. Any thread. */
    boolean hasMetCluster() {
        return hadPartners && context.lifecycle().hasArrived();
    }

    /** Returns whether the member lacks values that it has refused for want of room. Any thread. */
    boolean isIncomplete() {
        return refused != null && refused.any();
    }

    /** Returns the published values at this moment. */
    EntriesView view() {
        return isIncomplete() ? present().incomplete(this::cannotTell) : present();
    }

    private RuntimeException cannotTell() {
        return NoDataYet.withoutRoom(context.name());
    }

    private EntriesView present() {
        context.lifecycle().reads().check();
        return snapshot();
    }

    List<MemberFact> liveFacts(LiveFacts.Keys keys) {
        context.lifecycle().reads().check();
        return liveFacts.read(keys);
    }

    /** Completes the result with the answer when the first step has succeeded, and the member has its cluster's data. */
    <T extends @Nullable Object> CompletableFuture<T> onceReadable(
            CompletableFuture<?> first, CompletableFuture<T> result, Supplier<T> answer) {
        context.whenDone(first, (done, failure) -> {
            if (failure != null) {
                context.promises().fail(result, Promises.cause(failure));
                return;
            }
            context.lifecycle().when(() -> isReadable() || result.isDone(), () -> {
                if (!result.isDone()) {
                    context.promises().complete(result, answer.get());
                }
            });
        });
        return result;
    }

    /**
     * Like the other, for a write, which waits for the data as long as it would for a copy. If the member closes first, the
     * failure says that the write may have been applied.
     */
    <T> CompletableFuture<T> onceReadable(CompletableFuture<?> write, Supplier<T> answer) {
        CompletableFuture<T> result = context.promises().makeForWrite();
        long deadline =
                context.loop().nanoTime() + Confirmation.SECOND_COPY.timeout().toNanos();
        context.whenDone(write, (done, failure) -> {
            if (failure == null && !isReadable()) {
                if (context.promises().admitUntil(result, CallLimiter.Kind.WAIT, 0)) {
                    giveUpTotal(result, Math.max(0, deadline - context.loop().nanoTime()));
                } else {
                    context.promises().fail(result, NoDataYet.withoutTotal());
                }
            }
        });
        return onceReadable(write, result, answer);
    }

    private void giveUpTotal(CompletableFuture<?> result, long afterNanos) {
        Runnable check = () -> {
            if (result.isDone() || isReadable()) {
                return;
            }
            if (context.lifecycle().suspendsTimeouts()) {
                giveUpTotal(result, Confirmation.SECOND_COPY.timeout().toNanos());
            } else {
                context.promises().fail(result, NoDataYet.withoutTotal());
            }
        };
        context.loop().schedule(check, afterNanos);
    }

    /** See {@link State#caughtUp()}. */
    public CompletableFuture<Void> caughtUp() {
        return sync.caughtUp();
    }

    /** See {@link State#caughtUp(String)}. */
    @Override
    public CompletableFuture<Void> caughtUp(String member) {
        return sync.caughtUp(requireNonNull(member, "member is null"));
    }

    Propagation propagation() {
        return delays.snapshot();
    }

    @Override
    public StateConfig config() {
        return config;
    }

    /** Returns the figures of the store and the listeners, by name. */
    public Map<String, Long> figures() {
        Map<String, Long> figures = new LinkedHashMap<>();
        figures.put("state_listener_dropped", watchers.skipped());
        figures.put("state_decode_failures", unreadable.count());
        writer().addFigures(figures);
        figures.put("state_max_entries", (long) config.maxEntries());
        figures.put("state_max_bytes", config.maxBytes());
        clock.addFigures(figures);
        origin.addFigures(figures, context.lifecycle().founded());
        Propagation delay = delays.snapshot();
        figures.put("state_delay_p50_ms", delay.quantile(0.5).toMillis());
        figures.put("state_delay_p99_ms", delay.quantile(0.99).toMillis());
        if (store != null) {
            store.figures().forEach((name, value) -> figures.put("state_" + name, value));
        }
        return figures;
    }

    StateWatchers watchers() {
        return watchers;
    }

    /** On the loop: returns whether the member has more data than its limits allow. */
    public boolean exceedsLimits() {
        return core.exceedsLimits();
    }

    /** Two threads may each make one at first, which only costs an index. */
    SetAliases setAliases() {
        SetAliases known = setAliases;
        if (known == null) {
            known = new SetAliases(entries, this::present);
            setAliases = known;
        }
        return known;
    }

    UnreadableValues unreadable() {
        return unreadable;
    }

    synchronized RegisterUpdates updates() {
        if (updates == null) {
            updates = new RegisterUpdates(context);
        }
        return updates;
    }

    LiveFacts facts() {
        return liveFacts;
    }

    public synchronized StateWriter writer() {
        if (writer == null) {
            share = new RoomShare(context, this::compareWithAny);
            writer = new StateWriter(context, storeWatch, pace, share);
        }
        return writer;
    }
}
