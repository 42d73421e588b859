package dev.hearsay.node.partition;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.partition.Partitions;
import dev.hearsay.node.callback.ListenerQueue;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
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

    /**
     * At most two calls wait for each partition, because it is acquired again only after its release has run. The node's
     * limits on requests bound the rest.
     */
    private final ListenerQueue<Call> calls;

    private static final class Holding {
        final Lineage lineage;

        /** Completes when {@code onRelease} may run. */
        final CompletableFuture<Void> drained = new CompletableFuture<>();

        /** Null while the application works on the partition. */
        @Nullable CompletableFuture<byte[]> state;

        /** The last member that was given the state. */
        @Nullable String taker;

        int unanswered;

        Holding(Lineage lineage) {
            this.lineage = lineage;
        }
    }

    private record Call(String callback, int partition, Runnable action, Runnable otherwise)
            implements ListenerQueue.Awaited {
        @Override
        public void onDropped() {
            otherwise.run();
        }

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
                : new Inventory.Item(partition, holding.lineage, holding.state == null);
    }

    void acquire(int partition, Lineage lineage, byte[] state) {
        holdings.put(partition, new Holding(lineage));
        calls.offer(new Call("onAcquire", partition, () -> settings.onAcquire().accept(partition, state), () -> {}));
    }

    /** Takes over the states of an earlier handover on this node. */
    void adopt(Holdings earlier) {
        for (int partition : earlier.partitions()) {
            Holding holding = new Holding(earlier.item(partition).lineage());
            holding.taker = requireNonNull(earlier.holdings.get(partition)).taker;
            holding.state = earlier.release(partition);
            holdings.put(partition, holding);
        }
    }

    /** Runs the handler of a request for an active partition. A release waits for the result. */
    CompletableFuture<byte[]> serve(int partition, Supplier<CompletableFuture<byte[]>> handler) {
        Holding holding = requireNonNull(holdings.get(partition));
        CompletableFuture<CompletableFuture<byte[]>> begun = new CompletableFuture<>();
        CompletableFuture<byte[]> reply = begun.thenCompose(stage -> stage);
        holding.unanswered++;
        var unused = host.onLoop(reply).whenComplete((bytes, failure) -> {
            if (--holding.unanswered == 0 && holding.state != null) {
                holding.drained.complete(null);
            }
        });
        calls.offer(new Call(
                "onRequest",
                partition,
                () -> begun.complete(handler.get()),
                () -> begun.completeExceptionally(new IllegalStateException("the executor is shut down"))));
        return reply;
    }

    /** Completes on the loop once the application has stopped working. The state stays, because a reply may get lost. */
    CompletableFuture<byte[]> release(int partition) {
        Holding holding = holdings.get(partition);
        if (holding == null) {
            return CompletableFuture.completedFuture(NO_STATE);
        }
        if (holding.state != null) {
            return holding.state;
        }
        CompletableFuture<byte[]> returned = new CompletableFuture<>();
        CompletableFuture<byte[]> state = host.onLoop(returned);
        holding.state = state;
        Runnable withoutState = () -> returned.complete(NO_STATE);
        Runnable call = () -> {
            try {
                returned.complete(check(settings.onRelease().apply(partition)));
            } finally {
                withoutState.run();
            }
        };
        var unused = holding.drained.thenRun(() -> calls.offer(new Call("onRelease", partition, call, withoutState)));
        if (holding.unanswered == 0 || host.loop().stopped()) {
            holding.drained.complete(null);
        } else {
            // A handler that never replies must not keep the partition.
            host.loop()
                    .schedule(
                            () -> holding.drained.complete(null),
                            host.messages().timeout().toNanos());
        }
        return state;
    }

    /** Releases the partition for a member that is about to acquire it. */
    CompletableFuture<byte[]> give(int partition, String taker) {
        Holding holding = holdings.get(partition);
        if (holding != null) {
            holding.taker = taker;
        }
        return release(partition);
    }

    boolean given(int partition) {
        Holding holding = holdings.get(partition);
        return holding != null && holding.taker != null;
    }

    boolean givenToOther(int partition, String member) {
        Holding holding = holdings.get(partition);
        return holding != null && holding.taker != null && !holding.taker.equals(member);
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
