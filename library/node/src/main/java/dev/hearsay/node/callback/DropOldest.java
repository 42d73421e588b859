package dev.hearsay.node.callback;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Bounds the total weight of waiting events by dropping the oldest. */
public final class DropOldest<E> implements EventBuffer<E> {
    private final ToLongFunction<? super E> weigh;
    private final LongSupplier maxWeight;
    private final Predicate<? super E> isAwaited;
    private final ArrayDeque<E> events = new ArrayDeque<>();
    private long weight;

    public DropOldest(ToLongFunction<? super E> weigh, LongSupplier maxWeight) {
        this(weigh, maxWeight, event -> true);
    }

    /** Makes a buffer for which a leave waits only up to the last event that the predicate accepts. */
    public DropOldest(ToLongFunction<? super E> weigh, LongSupplier maxWeight, Predicate<? super E> isAwaited) {
        this.isAwaited = isAwaited;
        this.weigh = weigh;
        this.maxWeight = maxWeight;
    }

    @Override
    public int add(E event) {
        events.addLast(event);
        weight += weigh.applyAsLong(event);
        int dropped = 0;
        for (long most = maxWeight.getAsLong(); weight > most; dropped++) {
            poll();
        }
        return dropped;
    }

    @Override
    public @Nullable E poll() {
        E event = events.pollFirst();
        weight -= event == null ? 0 : weigh.applyAsLong(event);
        return event;
    }

    @Override
    public int size() {
        return events.size();
    }

    @Override
    public int awaited() {
        int count = events.size();
        Iterator<E> newestFirst = events.descendingIterator();
        while (count > 0 && !isAwaited.test(newestFirst.next())) {
            count--;
        }
        return count;
    }
}
