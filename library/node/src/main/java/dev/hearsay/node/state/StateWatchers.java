package dev.hearsay.node.state;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateListener;
import dev.hearsay.core.Event;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.SharedState;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.node.callback.ListenerQueue;
import dev.hearsay.node.feature.FeatureContext;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** Collects the changes of a turn, and gives each watcher those that it wants. On the loop, unless said otherwise. */
final class StateWatchers {
    /** Keys that came and went may take an eighth of the state's memory at each watcher. A guess. */
    private static final int TRANSIENT_DIVISOR = 8;

    private final FeatureContext context;
    private final List<Watcher> watchers = new CopyOnWriteArrayList<>();
    private final AtomicLong skipped = new AtomicLong();
    private final List<StateNews> turn = new ArrayList<>();

    private final class Watcher {
        final Predicate<StateChange> wanted;
        final ListenerQueue<StateNews> queue;

        Watcher(Predicate<StateChange> wanted, StateListener listener) {
            this.wanted = wanted;
            this.queue = new ListenerQueue<>(
                    news -> news.tell(listener),
                    listener::onGap,
                    new ConflatingBuffer(
                            Cluster.Listener.MAX_PENDING,
                            context.setup().state().maxBytes() / TRANSIENT_DIVISOR),
                    context.callbacks(),
                    skipped,
                    () -> watchers.remove(this));
        }
    }

    StateWatchers(FeatureContext context) {
        this.context = context;
    }

    /** Subscribes a listener. Any thread; the filter runs on the loop. */
    Cluster.Subscription add(Predicate<StateChange> wanted, StateListener listener) {
        Watcher watcher = new Watcher(wanted, listener);
        watchers.add(watcher);
        return watcher.queue;
    }

    void onChanged(Event.StateChanged event, SharedState core) {
        Entry subject = event.after() != null ? event.after() : event.before();
        if (subject != null && !watchers.isEmpty()) {
            // Watchers hear of a set's elements, not of each member's additions.
            long owner = subject.id().kind() == StateKind.SET ? 0 : subject.id().owner();
            new StateChanges(core.replica())
                    .tell(event, core.entries(), change -> turn.add(new StateNews.Changed(change, owner)));
        }
    }

    void onProgress(Event.StateProgress progress) {
        turn.add(new StateNews.Progress(progress.entries(), progress.total(), progress.complete()));
    }

    /** Hands out the turn's news. Call it once readers see the changes. */
    void onTurnEnd() {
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
            watcher.queue.offerNews(wanted);
        }
        turn.clear();
    }

    /** Returns how many changes all watchers have skipped. Any thread. */
    long skipped() {
        return skipped.get();
    }
}
