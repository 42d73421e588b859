package dev.hearsay.agent.consul.routes;

import dev.hearsay.agent.Causes;
import dev.hearsay.agent.consul.http.Refusal;
import dev.hearsay.agent.remote.Confirm;
import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.UnconfirmedWriteException;
import dev.hearsay.node.state.view.KeyText;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Writes Consul's keys and values to the shared map {@value #MAP}. */
public final class KvStore {
    static final String MAP = "kv";
    /** How many deletions are under way at a time, so that a large tree does not hold up the node's thread. A guess. */
    private static final int DELETE_BATCH = 256;

    private final State state;
    private final State.SharedMap<byte[]> map;

    public KvStore(State state, Confirm confirm) {
        this.state = state;
        this.map = confirm.applyTo(state).map(MAP, Codec.BYTES);
    }

    /** Throws if this member cannot tell that the key is absent, because it has had to refuse values. */
    void checkAbsent(String key) {
        var _ = map.get(key);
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

    CompletableFuture<?> delete(KvTree tree) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        deleteNext(tree.items().map(Map.Entry::getKey).iterator(), null, done);
        return done;
    }

    /** @param unconfirmed an earlier batch's failure. The rest is still deleted, without waiting, as that error says "applied" */
    private void deleteNext(Iterator<String> items, @Nullable Throwable unconfirmed, CompletableFuture<Void> done) {
        State.SharedMap<byte[]> target =
                unconfirmed == null ? map : state.confirmedBy(0).map(MAP, Codec.BYTES);
        List<CompletableFuture<?>> batch = new ArrayList<>();
        while (batch.size() < DELETE_BATCH && items.hasNext()) {
            batch.add(target.remove(KeyText.text(KvIndex.bytesOf(items.next()))));
        }
        var _ = CompletableFuture.allOf(batch.toArray(CompletableFuture<?>[]::new))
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
}
