package dev.hearsay.node.state.watch;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateListener;
import dev.hearsay.api.StateType;
import dev.hearsay.core.Event;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.SharedState;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.Views;
import dev.hearsay.core.state.table.SortedView;
import dev.hearsay.node.callback.ListenerQueue;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.runtime.BufferPool;
import dev.hearsay.node.runtime.HeapBudget;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the changes of a turn, and gives each watcher those that it wants. On the loop, unless said otherwise. */
public final class StateWatchers {
    /** Keys that came and went may take an eighth of the state's memory at each watcher. A guess. */
    private static final int TRANSIENT_DIVISOR = 8;

    private final FeatureContext context;
    private final BufferPool backlogs;
    private final List<Watcher> watchers = new CopyOnWriteArrayList<>();

    /** The watchers of single maps, by name, so that they cost a write to another map nothing. No list is empty. */
    private final Map<String, List<Watcher>> ofMaps = new ConcurrentSkipListMap<>();

    private final List<Consumer<StateChange>> feeds = new CopyOnWriteArrayList<>();
    private final AtomicLong skipped = new AtomicLong();
    private final List<StateNews> turn = new ArrayList<>();

    /** Null until the first subscription. */
    private volatile @Nullable VisibleChanges changes;

    private @Nullable SharedState core;

    private final class Watcher {
        /** The only map that it watches; null if the filter decides. */
        final @Nullable String map;

        final Predicate<StateChange> wanted;
        final StateListener listener;
        final ListenerQueue<StateNews> queue;
        final BufferPool.Account backlog = backlogs.open();
        final boolean early;
        final Runnable release = this::release;
        volatile boolean closed;

        /** The news that waits until the listener may read the state. Null if there is none. */
        @Nullable ConflatingBuffer held;

        Watcher(@Nullable String map, Predicate<StateChange> wanted, StateListener listener, boolean early) {
            this.map = map;
            this.early = early;
            this.wanted = wanted;
            this.listener = listener;
            this.queue = new ListenerQueue<>(
                    news -> news.tell(listener),
                    listener::onGap,
                    new ConflatingBuffer(
                            Cluster.Listener.MAX_PENDING,
                            context.setup().state().maxBytes() / TRANSIENT_DIVISOR,
                            backlog),
                    context.callbacks(),
                    skipped,
                    this::onClose);
        }

        /** Only the progress of a fetch passes a closed gate. */
        void offer(List<StateNews> all) {
            if (early || (held == null && !context.lifecycle().reads().postpones(release))) {
                queue.offerNews(all);
                return;
            }
            if (held == null) {
                held = new ConflatingBuffer(0, 0, backlog);
            }
            for (StateNews news : all) {
                if (news instanceof StateNews.Progress progress && !progress.complete()) {
                    queue.offer(news);
                } else {
                    // It skips only versions that the listener cannot have read, which is no gap.
                    var _ = held.add(news);
                }
            }
        }

        void release() {
            if (held != null) {
                queue.offerNews(
                        Stream.generate(held::poll).takeWhile(Objects::nonNull).toList());
                held = null;
            }
        }

        void enlist() {
            if (map == null) {
                watchers.add(this);
            } else {
                ofMaps.merge(
                        map,
                        List.of(this),
                        (old, added) ->
                                Stream.concat(old.stream(), added.stream()).toList());
            }
            if (closed) {
                delist();
            }
        }

        private void delist() {
            if (map == null) {
                watchers.remove(this);
            } else {
                ofMaps.computeIfPresent(map, (name, old) -> {
                    List<Watcher> rest =
                            old.stream().filter(each -> each != this).toList();
                    return rest.isEmpty() ? null : rest;
                });
            }
        }

        private void onClose() {
            closed = true;
            backlog.close();
            delist();
        }

        /** Delivers one value of the contents, under the rules by which the queue delivers a change. */
        void deliver(StateChange value) {
            try {
                if (!closed) {
                    listener.onChange(value);
                }
            } catch (RuntimeException | Error e) {
                context.callbacks().failures().failed(value, e);
            }
        }
    }

    public StateWatchers(FeatureContext context) {
        HeapBudget budget = context.loop().budget();
        this.context = context;
        this.backlogs = BufferPool.ofListeners(budget, budget.bytes(HeapBudget.Share.WATCHERS));
    }

    public void begin(SharedState state) {
        core = state;
    }

    private synchronized VisibleChanges startChanges() {
        VisibleChanges started = changes;
        if (started == null) {
            started = new VisibleChanges(context, this::onNews, this::onTurnEnd);
            changes = started;
            context.loop().command(this::onTurnEnd);
        }
        return started;
    }

    /** Subscribes a listener, which hears changes once it may read the state. Any thread; the filter runs on the loop. */
    public Cluster.Subscription add(Predicate<StateChange> wanted, StateListener listener) {
        return add(new Watcher(null, wanted, listener, false));
    }

    /** Subscribes a listener that hears all changes, also before the member has its cluster's data. Any thread. */
    public Cluster.Subscription addEarly(StateListener listener) {
        return add(new Watcher(null, change -> true, listener, true));
    }

    /** Like {@link #add}, for the changes of one map, and first its contents if wanted. It hears of no fetch's progress. */
    public Cluster.Subscription addForMap(String map, boolean withContents, StateListener listener) {
        Watcher watcher = new Watcher(map, change -> true, listener, false);
        return withContents ? addWithContents(watcher, all -> Views.collection(all, StateKind.MAP, map)) : add(watcher);
    }

    private Cluster.Subscription add(Watcher watcher) {
        watcher.enlist();
        startChanges();
        return watcher.queue;
    }

    /** Like {@link #add} for all changes, but the listener first gets all values. */
    public Cluster.Subscription addWithContents(StateListener listener) {
        return addWithContents(new Watcher(null, change -> true, listener, false), Map::values);
    }

    private Cluster.Subscription addWithContents(
            Watcher watcher, Function<NavigableMap<EntryId, Entry>, Iterable<Entry>> part) {
        context.loop().command(() -> {
            SharedState state = requireNonNull(core);
            StateChanges reader = startChanges().freeze(state);
            SortedView<Entry> entries = state.snapshot();
            handOut();
            watcher.enlist();
            watcher.offer(List.of(new StateNews.Contents(
                    () -> reader.tellContents(part.apply(entries.undeleted()), entries, watcher::deliver))));
        });
        return watcher.queue;
    }

    /** See {@link MapFeed}. */
    public CompletableFuture<Cluster.Subscription> feed(String map, Consumer<StateChange> listener) {
        Consumer<StateChange> feed = change -> {
            if (change.type() == StateType.MAP && change.collection().equals(map)) {
                listener.accept(change);
            }
        };
        return context.promises().ask((node, now) -> {
            SharedState state = requireNonNull(core);
            StateChanges reader = startChanges().freeze(state);
            SortedView<Entry> entries = state.snapshot();
            reader.tellContents(Views.collection(entries.undeleted(), StateKind.MAP, map), entries, listener);
            feeds.add(feed);
            return () -> feeds.remove(feed);
        });
    }

    private void onNews(StateNews.Changed news) {
        turn.add(news);
        feeds.forEach(feed -> feed.accept(news.change()));
    }

    public void onChanged(Event.StateChanged event) {
        VisibleChanges started = changes;
        if (started != null) {
            started.onChanged(
                    event, requireNonNull(core), !watchers.isEmpty() || !ofMaps.isEmpty() || !feeds.isEmpty());
        }
    }

    public void stop() {
        VisibleChanges started = changes;
        if (started != null) {
            started.stop();
        }
    }

    public void onProgress(Event.StateProgress progress) {
        turn.add(new StateNews.Progress(progress.entries(), progress.total(), progress.complete()));
    }

    /** Hands out the turn's news and the expiries that are due. Call it once readers see the changes. */
    public void onTurnEnd() {
        VisibleChanges started = changes;
        if (started != null && core != null && !context.loop().stopped()) {
            started.followTime(core);
        }
        handOut();
    }

    private void handOut() {
        if (turn.isEmpty()) {
            return;
        }
        for (Watcher watcher : watchers) {
            List<StateNews> wanted = new ArrayList<>();
            for (StateNews news : turn) {
                if (!(news instanceof StateNews.Changed changed) || watcher.wanted.test(changed.change())) {
                    wanted.add(news);
                }
            }
            watcher.offer(wanted);
        }
        if (!ofMaps.isEmpty()) {
            handOutByMap();
        }
        turn.clear();
    }

    private void handOutByMap() {
        Map<String, List<StateNews>> byMap = new LinkedHashMap<>();
        for (StateNews news : turn) {
            if (news instanceof StateNews.Changed changed && changed.change().type() == StateType.MAP) {
                byMap.computeIfAbsent(changed.change().collection(), name -> new ArrayList<>())
                        .add(news);
            }
        }
        byMap.forEach((name, news) -> ofMaps.getOrDefault(name, List.of()).forEach(watcher -> watcher.offer(news)));
    }

    /** Returns how many changes all watchers have skipped. Any thread. */
    public long skipped() {
        return skipped.get();
    }
}
