package dev.hearsay.api.node.partition;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.node.ListenerQueue;
import dev.hearsay.api.partition.Partitions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The partitions that a node works on, and the state of those it has released. Runs on the loop, and calls the
 * application on its executor, in order.
 */
final class Holdings {
    static final byte[] NO_STATE = new byte[0];

    private final Host host;
    private final HandoverSettings settings;
    private final Map<Integer, Holding> holdings = new TreeMap<>();

    /** At most two calls wait for each partition, because it is acquired again only after its release has run. */
    private final ListenerQueue<Call> calls;

    /** The state is null while the application works on the partition. */
    private record Holding(Lineage lineage, @Nullable CompletableFuture<byte[]> state) {}

    private record Call(String callback, int partition, Runnable action) {
        @Override
        public String toString() {
            return callback + " of partition " + partition;
        }
    }

    Holdings(Host host, HandoverSettings settings) {
        this.host = host;
        this.settings = settings;
        this.calls = new ListenerQueue<>(
                call -> call.action().run(), call -> 1, Long.MAX_VALUE, host.callbacks(), new AtomicLong(), () -> {});
    }

    List<Integer> partitions() {
        return List.copyOf(holdings.keySet());
    }

    boolean has(int partition) {
        return holdings.containsKey(partition);
    }

    Inventory.Item item(int partition) {
        Holding holding = holdings.get(partition);
        return holding == null
                ? new Inventory.Item(partition, Lineage.NONE, false)
                : new Inventory.Item(partition, holding.lineage(), holding.state() == null);
    }

    void acquire(int partition, Lineage lineage, byte[] state) {
        holdings.put(partition, new Holding(lineage, null));
        calls.offer(new Call("onAcquire", partition, () -> settings.onAcquire().accept(partition, state)));
    }

    /** Completes on the loop once the application has stopped working. The state stays, because a reply may get lost. */
    CompletableFuture<byte[]> release(int partition) {
        Holding holding = holdings.get(partition);
        if (holding == null) {
            return CompletableFuture.completedFuture(NO_STATE);
        }
        if (holding.state() != null) {
            return holding.state();
        }
        CompletableFuture<byte[]> returned = new CompletableFuture<>();
        CompletableFuture<byte[]> state = host.onLoop(returned);
        holdings.put(partition, new Holding(holding.lineage(), state));
        calls.offer(new Call("onRelease", partition, () -> {
            try {
                returned.complete(check(settings.onRelease().apply(partition)));
            } finally {
                returned.complete(NO_STATE);
            }
        }));
        return state;
    }

    /** Releases the partition and forgets this state of it. */
    CompletableFuture<Void> discard(Inventory.Item item) {
        return release(item.partition()).thenRun(() -> {
            if (item(item.partition()).lineage().equals(item.lineage())) {
                holdings.remove(item.partition());
            }
        });
    }

    private static byte[] check(byte[] state) {
        requireNonNull(state, "onRelease returned null: return an empty array for no state");
        if (state.length > Partitions.MAX_STATE_BYTES) {
            throw new IllegalArgumentException("onRelease returned " + state.length + " bytes: must be at most "
                    + Partitions.MAX_STATE_BYTES + ". The next owner starts without state");
        }
        return state;
    }
}
