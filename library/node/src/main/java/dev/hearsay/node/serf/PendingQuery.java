package dev.hearsay.node.serf;

import dev.hearsay.api.QueryListener;
import dev.hearsay.api.QueryResult;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.node.callback.Callbacks;
import dev.hearsay.node.callback.DropOldest;
import dev.hearsay.node.callback.ListenerQueue;
import dev.hearsay.node.runtime.NodeLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * A query of this node that waits for answers. The loop feeds it. Its listener, and then its result, are called in
 * order on the executor.
 */
final class PendingQuery {
    /** How many answers wait for a slow listener before the oldest is dropped. The result still has all. */
    static final int MAX_PENDING = 4096;

    private final Consumer<QueryResult> result;
    private final ListenerQueue<Consumer<QueryListener>> queue;
    private final SortedSet<String> acks = new TreeSet<>();
    private final SortedMap<String, Bytes> answers = new TreeMap<>();
    private final NodeLoop loop;
    private final long began;
    private final boolean silent;

    /** @param result told when the listener has heard everything; at once, on the loop, if it is {@link QueryListener#SILENT} */
    @SuppressWarnings("ReferenceEquality")
    PendingQuery(
            NodeLoop loop,
            QueryListener listener,
            Consumer<QueryResult> result,
            Callbacks callbacks,
            AtomicLong dropped) {
        this.loop = loop;
        this.began = loop.nanoTime();
        this.result = result;
        this.silent = listener == QueryListener.SILENT;
        this.queue = new ListenerQueue<>(
                told -> told.accept(listener),
                gap -> {},
                new DropOldest<>(told -> 1, () -> MAX_PENDING),
                callbacks,
                dropped,
                () -> {});
    }

    void acked(Event.QueryAcked ack) {
        acks.add(ack.from());
        tell(listener -> listener.onAck(ack.from()));
    }

    void answered(Event.QueryAnswered answer) {
        answers.put(answer.from(), answer.payload());
        tell(listener -> listener.onAnswer(answer.from(), answer.payload()));
    }

    private void tell(Consumer<QueryListener> what) {
        if (!silent) {
            queue.offer(what);
        }
    }

    void ended(Event.QueryEnded end) {
        QueryResult all = new QueryResult(
                Collections.unmodifiableSortedSet(acks),
                Collections.unmodifiableSortedMap(answers),
                Collections.unmodifiableSortedSet(new TreeSet<>(new ArrayList<>(end.silent()))),
                Duration.ofNanos(loop.nanoTime() - began));
        if (silent) {
            result.accept(all);
        } else {
            queue.offer(listener -> result.accept(all));
        }
    }

    /** Ends the calls of the listener. */
    void abandon() {
        queue.close();
    }
}
