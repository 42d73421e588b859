package dev.hearsay.node.state;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.MemberFact;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateListener;
import dev.hearsay.api.StateType;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.membership.ProcessId;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.Views;
import dev.hearsay.node.callback.ListenerQueue;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.ReservedFacts;
import dev.hearsay.node.state.view.KeyText;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Joins the facts in shared state with the member list. Any thread, unless said otherwise. */
final class LiveFacts {
    /** A list is built anew for each change, so a watcher pauses after a list above this size. */
    private static final int LONG_LIST = 1000;

    /** The pause for each fact of that list. A guess: 50 times what the fact costs to read. */
    private static final long PAUSE_NANOS_PER_FACT = 50_000;

    /** Selects the keys that begin with a text, or only that key. */
    record Keys(String prefix, boolean exact) {
        static Keys startingWith(String prefix) {
            return new Keys(requireNonNull(prefix, "prefix is null"), false);
        }

        static Keys only(String key) {
            return new Keys(key, true);
        }

        boolean test(String key) {
            return exact ? key.equals(prefix) : key.startsWith(prefix);
        }

        /** Returns bytes with which all selected keys begin. They end before a surrogate, which may be half a character. */
        Bytes start() {
            int end = 0;
            while (end < prefix.length() && !Character.isSurrogate(prefix.charAt(end))) {
                end++;
            }
            return Bytes.of(prefix.substring(0, end));
        }
    }

    private final FeatureContext context;
    private final NodeSharedState state;
    private final List<Watcher> watchers = new CopyOnWriteArrayList<>();

    /** The member list at the last events. On the loop. */
    private List<ClusterMember> members = List.of();

    LiveFacts(FeatureContext context, NodeSharedState state) {
        this.context = context;
        this.state = state;
    }

    /** Goes by the member list that the application sees, and not by {@code Presence}, where a damped member runs. */
    List<MemberFact> read(Keys keys) {
        NavigableMap<EntryId, Entry> entries = state.published();
        long now = state.factMillis();
        Bytes start = keys.start();
        List<MemberFact> found = new ArrayList<>();
        for (ClusterMember member : context.members().all()) {
            if (member.status().live() && !member.restarting() && hasWrittenItsFacts(member, entries)) {
                Views.facts(entries, member.name(), start, now).forEach((key, value) -> {
                    String text = KeyText.text(key);
                    if (keys.test(text) && !ReservedFacts.contains(key)) {
                        found.add(new MemberFact(member.name(), text, value));
                    }
                });
            }
        }
        return List.copyOf(found);
    }

    /** Returns false for the facts of an earlier process. */
    private static boolean hasWrittenItsFacts(ClusterMember member, NavigableMap<EntryId, Entry> entries) {
        Entry boot = entries.get(EntryId.first(StateKind.FACT, member.name()));
        int process = member.processId();
        return boot != null && (process == 0 || process == ProcessId.ofReplica(boot.writer()));
    }

    Subscription watch(Keys keys, Consumer<List<MemberFact>> listener) {
        Watcher watcher = new Watcher(keys, listener);
        Subscription facts = state.watchers()
                .add(change -> change.type() == StateType.FACT && keys.test(KeyText.text(change.key())), watcher);
        watchers.add(watcher);
        watcher.wake();
        return () -> {
            facts.close();
            watcher.queue.close();
        };
    }

    /** On the loop: wakes the watchers if the member list has changed. */
    @SuppressWarnings("ReferenceEquality") // Each version of the member list is one object.
    void onEvents() {
        if (!watchers.isEmpty() && members != context.members().all()) {
            members = context.members().all();
            watchers.forEach(Watcher::wake);
        }
    }

    /** Reads the list on the application's executor. At most one wake-up waits. */
    private final class Watcher implements StateListener {
        private final Keys keys;
        private final Consumer<List<MemberFact>> listener;
        private final ListenerQueue<String> queue;
        private final Runnable retry = this::wake;
        private @Nullable List<MemberFact> delivered;
        private volatile boolean paused;

        /** Whether the list may have changed since it was last read. */
        private volatile boolean stale;

        Watcher(Keys keys, Consumer<List<MemberFact>> listener) {
            this.keys = keys;
            this.listener = listener;
            this.queue = new ListenerQueue<>(any -> deliver(), 1, context.callbacks(), () -> watchers.remove(this));
        }

        void wake() {
            stale = true;
            if (!paused) {
                queue.offer("live facts");
            }
        }

        private void resume() {
            paused = false;
            if (stale) {
                wake();
            }
        }

        private void deliver() {
            if (paused || context.lifecycle().reads().postpones(retry)) {
                return;
            }
            stale = false;
            List<MemberFact> facts = read(keys);
            if (facts.size() > LONG_LIST) {
                paused = true;
                context.loop()
                        .execute(() -> context.loop().schedule(this::resume, PAUSE_NANOS_PER_FACT * facts.size()));
            }
            if (!facts.equals(delivered)) {
                delivered = facts;
                listener.accept(facts);
            }
        }

        @Override
        public void onChange(StateChange change) {
            wake();
        }

        @Override
        public void onGap(long dropped) {
            wake();
        }
    }
}
