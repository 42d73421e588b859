package dev.hearsay.core.state.table;

import org.jspecify.annotations.Nullable;

/**
 * An array that grows on demand, and whose snapshots cost nothing. It is a tree with {@value #WIDTH} children a node. The first change
 * after a snapshot copies its path, and further changes share the copies (Clojure's transients).
 *
 * <p>One thread changes it. Any thread may read a snapshot that was handed over safely.
 */
final class PersistentArray<E> {
    private static final int BITS = 4;
    private static final int WIDTH = 1 << BITS;

    /** The position, after the children, where a node stores the {@link #edition} that made it. */
    private static final int MADE_BY = WIDTH;

    private @Nullable Object[] root;

    /** How many bits an index is shifted to select a child of the root. */
    private int shift;

    /** Marks the nodes that no snapshot has. */
    private Object edition = new Object();

    PersistentArray() {
        this(new Object[WIDTH + 1], 0);
    }

    private PersistentArray(@Nullable Object[] root, int shift) {
        this.root = root;
        this.shift = shift;
    }

    /** Returns the element at an index of 0 or more; null if none was set. */
    @SuppressWarnings("unchecked") // Only set() fills the leaves.
    @Nullable E get(int index) {
        Object node = index >>> shift < WIDTH ? root : null;
        for (int level = shift; level >= 0 && node != null; level -= BITS) {
            node = ((Object[]) node)[child(index, level)];
        }
        return (E) node;
    }

    /** Replaces the element at an index of 0 or more. */
    void set(int index, @Nullable E element) {
        while (index >>> shift >= WIDTH) {
            @Nullable Object[] above = own(null);
            above[0] = root;
            root = above;
            shift += BITS;
        }
        root = own(root);
        @Nullable Object[] node = root;
        for (int level = shift; level > 0; level -= BITS) {
            @Nullable Object[] below = own((Object[]) node[child(index, level)]);
            node[child(index, level)] = below;
            node = below;
        }
        node[child(index, 0)] = element;
    }

    /** Returns the array as it is. Later changes do not show in it. */
    PersistentArray<E> snapshot() {
        edition = new Object();
        return new PersistentArray<>(root, shift);
    }

    /** Returns the node itself if no snapshot shares it, and otherwise a copy. */
    @SuppressWarnings("ReferenceEquality")
    private @Nullable Object[] own(@Nullable Object @Nullable [] node) {
        if (node != null && node[MADE_BY] == edition) {
            return node;
        }
        @Nullable Object[] copy = node == null ? new Object[WIDTH + 1] : node.clone();
        copy[MADE_BY] = edition;
        return copy;
    }

    private static int child(int index, int level) {
        return index >>> level & (WIDTH - 1);
    }
}
