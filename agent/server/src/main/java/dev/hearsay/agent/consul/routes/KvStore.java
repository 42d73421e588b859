package dev.hearsay.agent.consul.routes;

import dev.hearsay.agent.consul.http.IndexClock;
import dev.hearsay.agent.consul.http.Refusal;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateListener;
import dev.hearsay.api.StateType;
import dev.hearsay.api.StateView.Item;
import dev.hearsay.core.Bytes;
import dev.hearsay.node.state.KeyText;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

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

    public KvStore(State state, IndexClock clock) {
        this.state = state;
        this.map = state.map(MAP, Codec.BYTES);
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

    List<Item> below(Bytes prefix) {
        return state.snapshot().page(StateType.MAP, MAP, prefix, null, Integer.MAX_VALUE);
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
        List<Item> items = below(prefix);
        CompletableFuture<Void> done = CompletableFuture.allOf();
        for (int from = 0; from < items.size(); from += DELETE_BATCH) {
            List<Item> batch = items.subList(from, Math.min(items.size(), from + DELETE_BATCH));
            done = done.thenCompose(previous -> CompletableFuture.allOf(
                    batch.stream().map(item -> delete(KeyText.text(item.key()))).toArray(CompletableFuture<?>[]::new)));
        }
        return done;
    }

    private void forgetIfDeleted(Bytes key) {
        if (exactly(key).isEmpty()) {
            revisions.remove(key);
        }
    }
}
