package dev.hearsay.gossipsub.router;

import dev.hearsay.core.Prng;
import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.Explanation.Action;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What the components of one router share: settings, time, randomness, counters and the way out. */
final class Context {
    static final long SECOND = 1_000_000_000L;

    private static final int DROP_REASONS = DropReason.values().length;

    final PeerId self;
    final RouterConfig config;
    final Prng random;
    final RouterOutbox out;
    final long[] drops = new long[DROP_REASONS];

    /** The time of the input that is being handled. */
    long now;

    /** The number of heartbeats so far. */
    int tick;

    private final Map<PeerId, Control> unsent = new LinkedHashMap<>();

    /** Control messages for one neighbor. Those that one input causes leave in one frame. */
    static final class Control {
        final List<Rpc.Subscription> subscriptions = new ArrayList<>();
        final List<Rpc.IHave> ihave = new ArrayList<>();
        final List<MessageId> iwant = new ArrayList<>();
        final List<String> graft = new ArrayList<>();
        final List<Rpc.Prune> prune = new ArrayList<>();
    }

    Context(PeerId self, RouterConfig config, long seed, RouterOutbox out) {
        this.self = self;
        this.config = config;
        this.random = new Prng(seed);
        this.out = out;
    }

    void drop(DropReason reason) {
        drops[reason.ordinal()]++;
    }

    void decide(Neighbor peer, Action action, @Nullable String topic, String reason) {
        peer.remember(new Neighbor.Decided(now, action, topic, reason));
        out.decided(peer.id, action, topic, reason);
    }

    /** Returns the frame that {@link #flush} will send to the neighbor. */
    Control controlFor(Neighbor peer) {
        return unsent.computeIfAbsent(peer.id, id -> new Control());
    }

    void flush() {
        if (!unsent.isEmpty()) {
            unsent.forEach((to, frame) -> out.send(
                    to,
                    new Rpc(
                            frame.subscriptions,
                            List.of(),
                            frame.ihave,
                            frame.iwant,
                            frame.graft,
                            frame.prune,
                            List.of())));
            unsent.clear();
        }
    }

    /** Returns a new list of the items that pass the filter. */
    static <T> List<T> filter(List<T> items, Predicate<T> filter) {
        List<T> passed = new ArrayList<>();
        for (T item : items) {
            if (filter.test(item)) {
                passed.add(item);
            }
        }
        return passed;
    }

    /** Moves a random choice of up to {@code count} items to the front of the list, and returns that part. */
    <T> List<T> choose(List<T> items, int count) {
        int chosen = Math.max(0, Math.min(count, items.size()));
        for (int i = 0; i < chosen; i++) {
            Collections.swap(items, i, i + random.below(items.size() - i));
        }
        return items.subList(0, chosen);
    }
}
