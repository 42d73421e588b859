package dev.hearsay.node.entity;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys that wait for a thread, and the count of the workers that serve them. Not thread-safe.
 *
 * <p>A key with a nested request is exempt from the limit. Otherwise, handlers that wait for other keys could take all
 * places, and those keys would never start.
 */
final class RunQueue<K> {
    private final int concurrency;
    private final Set<K> ordinary = new LinkedHashSet<>();
    private final Set<K> exempt = new LinkedHashSet<>();

    /** The workers that run the application's code. */
    private int busy;

    /** The workers that are due to {@link #poll}. */
    private int free;

    RunQueue(int concurrency) {
        this.concurrency = concurrency;
    }

    /** Adds a key. One that waits already keeps its place, unless it becomes exempt. */
    void add(K key, boolean nested) {
        if (nested) {
            ordinary.remove(key);
            exempt.add(key);
        } else if (!exempt.contains(key)) {
            ordinary.add(key);
        }
    }

    void remove(K key) {
        ordinary.remove(key);
        exempt.remove(key);
    }

    Stream<K> stream() {
        return Stream.concat(exempt.stream(), ordinary.stream());
    }

    /** Returns whether the caller must start another worker. */
    boolean addWorker() {
        if (free >= exempt.size() + Math.min(ordinary.size(), Math.max(0, concurrency - busy))) {
            return false;
        }
        free++;
        return true;
    }

    /** Returns a free worker's next key. The worker calls {@link #onReturned} afterwards, or ends if there is no key. */
    @Nullable K poll(boolean paused) {
        free--;
        Iterator<K> next = (exempt.isEmpty() && busy < concurrency ? ordinary : exempt).iterator();
        if (paused || !next.hasNext()) {
            return null;
        }
        K key = next.next();
        next.remove();
        busy++;
        return key;
    }

    void onReturned() {
        busy--;
        free++;
    }
}
