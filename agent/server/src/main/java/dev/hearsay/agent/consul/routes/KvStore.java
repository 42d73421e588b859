package dev.hearsay.agent.consul.routes;

import dev.hearsay.agent.Causes;
import dev.hearsay.agent.consul.http.IndexClock;
import dev.hearsay.agent.consul.http.Refusal;
import dev.hearsay.agent.remote.Confirm;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateListener;
import dev.hearsay.api.StateType;
import dev.hearsay.api.StateView.Item;
import dev.hearsay.api.UnconfirmedWriteException;
import dev.hearsay.core.Bytes;
import dev.hearsay.node.state.view.KeyText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Consul's keys and values in the shared map {@value #MAP}, and the indexes of the keys that have been read. */
public final class KvStore {
    static final String MAP = "kv";
    /** How many deletions are under way at a time, so that a large tree does not hold up the node's thread. A guess. */
    private static final int DELETE_BATCH = 256;

    private final State state;
    private final State.SharedMap<byte[]> map;
    private final IndexClock clock;
    /** The revisions of the keys that have been read. Deleting a key removes its revision. */
    private final Map<Bytes, Revision> revisions = new ConcurrentHashMap<>();

    public KvStore(State state, Confirm confirm, IndexClock clock) {
        this.state = state;
        this.map = confirm.applyTo(state).map(MAP, Codec.BYTES);
        this.clock = clock;
    }

    /** The indexes at which this agent first showed a key, and first showed it with this value. */
    record Revision(Bytes stored, long created, long modified) {}

    /** Calls the listener after each change, on any thread. */
    public Cluster.Subscription watch(Runnable listener) {
        return state.watch(new StateListener() {
            @Override
            public void onChange(StateChange change) {
                if (change.type() == StateType.MAP && change.collection().equals(MAP)) {
                    if (change.after() == null) {
                        forgetIfDeleted(change.key());
                    }
                    listener.run();
                }
            }

            @Override
            public void onProgress(int entries, int total, boolean complete) {
                listener.run();
            }

            @Override
            public void onGap(long dropped) {
                revisions.keySet().forEach(KvStore.this::forgetIfDeleted);
                listener.run();
            }
        });
    }

    /** Returns the entry with this key, or none. */
    List<Item> exactly(Bytes key) {
        List<Item> first = state.snapshot().page(StateType.MAP, MAP, key, null, 1);
        return !first.isEmpty() && first.get(0).key().equals(key) ? first : List.of();
    }

    /** No prefix may begin with another. */
    KvTree below(List<String> prefixes) {
        return KvTree.of(
                state.snapshot(),
                prefixes.stream()
                        .map(Bytes::of)
                        .sorted(Comparator.comparing(Bytes::toArray, Arrays::compareUnsigned))
                        .toList());
    }

    /**
     * Gives each key of the tree its revision, and returns how to look those up while the tree is being sent. A key that
     * changes meanwhile shows the latest index of the tree, which is below that of its new value.
     */
    Function<Item, Revision> revisions(KvTree tree) {
        long latest =
                tree.items().mapToLong(item -> revision(item).modified()).max().orElse(0);
        return item -> {
            Revision known = revisions.get(item.key());
            return known != null && known.stored().equals(item.value())
                    ? known
                    : new Revision(item.value(), known == null ? latest : Math.min(known.created(), latest), latest);
        };
    }

    /** Runs on the event loop only. */
    Revision revision(Item item) {
        Revision known = revisions.get(item.key());
        if (known != null && known.stored().equals(item.value())) {
            return known;
        }
        long now = clock.next();
        Revision revision = new Revision(item.value(), known == null ? now : known.created(), now);
        revisions.put(item.key(), revision);
        // The notice of a deletion may have come since the item was read.
        forgetIfDeleted(item.key());
        return revision;
    }

    CompletableFuture<?> put(String key, KvValue value) {
        byte[] stored = value.encode();
        int most = state.config().maxValueBytes();
        if (stored.length > most) {
            throw new Refusal(413, "Value of " + stored.length + " bytes too large, max size: " + most + " bytes");
        }
        return map.put(key, stored);
    }

    CompletableFuture<?> delete(String key) {
        return map.remove(key);
    }

    CompletableFuture<?> deleteBelow(Bytes prefix) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        deleteNext(KvTree.of(state.snapshot(), List.of(prefix)).items().iterator(), null, done);
        return done;
    }

    /** @param unconfirmed an earlier batch's failure. The rest is still deleted, without waiting, as that error says "applied" */
    private void deleteNext(Iterator<Item> items, @Nullable Throwable unconfirmed, CompletableFuture<Void> done) {
        State.SharedMap<byte[]> target = unconfirmed == null ? map : state.map(MAP, Codec.BYTES);
        List<CompletableFuture<?>> batch = new ArrayList<>();
        while (batch.size() < DELETE_BATCH && items.hasNext()) {
            batch.add(target.remove(KeyText.text(items.next().key())));
        }
        var unused = CompletableFuture.allOf(batch.toArray(CompletableFuture<?>[]::new))
                .whenComplete((deleted, failure) -> {
                    Throwable problem = failure == null ? unconfirmed : Causes.unwrap(failure);
                    if (items.hasNext() && (problem == null || problem instanceof UnconfirmedWriteException)) {
                        deleteNext(items, problem, done);
                    } else if (problem != null) {
                        done.completeExceptionally(problem);
                    } else {
                        done.complete(null);
                    }
                });
    }

    private void forgetIfDeleted(Bytes key) {
        if (exactly(key).isEmpty()) {
            revisions.remove(key);
        }
    }
}
