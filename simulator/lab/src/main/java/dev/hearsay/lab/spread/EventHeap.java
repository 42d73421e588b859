package dev.hearsay.lab.spread;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A priority queue of future events, as a heap over arrays. Events of the same time keep the order in which they were
 * added.
 *
 * <p>Times are whole nanoseconds in a {@code double}, exact for the first 104 days: a browser computes with these many times faster than with numbers
 * of 64 bits.
 */
final class EventHeap {
    private static final int FIRST_CAPACITY = 256;

    /** The events' numbers, in heap order. The unused numbers follow them. */
    private int[] heap = new int[FIRST_CAPACITY];

    // By number of the occurrence.
    private double[] at = new double[FIRST_CAPACITY];
    private double[] order = new double[FIRST_CAPACITY];
    private int[] node = new int[FIRST_CAPACITY];
    private int[] source = new int[FIRST_CAPACITY];
    private @Nullable Object[] what = new @Nullable Object[FIRST_CAPACITY];

    private int size;
    private double added;

    // The occurrence taken last.
    private double takenAt;
    private int takenNode;
    private int takenSource;
    private Object takenWhat = "";

    EventHeap() {
        number(0);
    }

    /** Returns the number of waiting events. */
    int size() {
        return size;
    }

    /** Adds an event with its time, its node, its source and its content. */
    void add(double time, int forNode, int from, Object thing) {
        if (size == heap.length) {
            grow();
        }
        int number = heap[size];
        at[number] = time;
        order[number] = added++;
        node[number] = forNode;
        source[number] = from;
        what[number] = thing;
        rise(size++, number);
    }

    /** Takes the first event if its time is at most {@code until}, and returns whether it did. */
    boolean take(double until) {
        if (size == 0 || at[heap[0]] > until) {
            return false;
        }
        int first = heap[0];
        takenAt = at[first];
        takenNode = node[first];
        takenSource = source[first];
        takenWhat = Objects.requireNonNull(what[first]);
        what[first] = null;
        int last = heap[--size];
        heap[size] = first;
        if (size > 0) {
            sink(last);
        }
        return true;
    }

    /** Returns the time of the event that was taken last. */
    double time() {
        return takenAt;
    }

    /** Returns that event's node. */
    int node() {
        return takenNode;
    }

    /** Returns that event's source. */
    int source() {
        return takenSource;
    }

    /** Returns that event's content. */
    Object what() {
        return takenWhat;
    }

    private void rise(int place, int number) {
        int hole = place;
        while (hole > 0) {
            int parent = (hole - 1) >> 1;
            if (!before(number, heap[parent])) {
                break;
            }
            heap[hole] = heap[parent];
            hole = parent;
        }
        heap[hole] = number;
    }

    private void sink(int number) {
        int hole = 0;
        for (int child = 1; child < size; child = 2 * hole + 1) {
            if (child + 1 < size && before(heap[child + 1], heap[child])) {
                child++;
            }
            if (!before(heap[child], number)) {
                break;
            }
            heap[hole] = heap[child];
            hole = child;
        }
        heap[hole] = number;
    }

    private boolean before(int one, int other) {
        return at[one] < at[other] || (at[one] == at[other] && order[one] < order[other]);
    }

    private void grow() {
        int capacity = size * 2;
        heap = Arrays.copyOf(heap, capacity);
        at = Arrays.copyOf(at, capacity);
        order = Arrays.copyOf(order, capacity);
        node = Arrays.copyOf(node, capacity);
        source = Arrays.copyOf(source, capacity);
        what = Arrays.copyOf(what, capacity);
        number(size);
    }

    private void number(int from) {
        for (int i = from; i < heap.length; i++) {
            heap[i] = i;
        }
    }
}
