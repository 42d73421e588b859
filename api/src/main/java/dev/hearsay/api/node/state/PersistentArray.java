package dev.hearsay.api.node.state;

import org.jspecify.annotations.Nullable;

/**
 * An immutable array that grows on demand. It is a tree with {@value #WIDTH} children a node, and a change copies one path. The vector of
 * PCollections is a binary tree, whose paths are four times as long.
 */
final class PersistentArray<E> {
    private static final int BITS = 4;
    private static final int WIDTH = 1 << BITS;

    private final @Nullable Object[] root;

    /** By so many bits an index is shifted to give its child of the root. */
    private final int shift;

    /** An array of nulls. */
    PersistentArray() {
        this(new Object[WIDTH], 0);
    }

    private PersistentArray(@Nullable Object[] root, int shift) {
        this.root = root;
        this.shift = shift;
    }

    /** The element at an index of 0 or more; null if none was set. */
    @SuppressWarnings("unchecked") // Only with() fills the leaves.
    @Nullable E get(int index) {
        Object node = index >>> shift < WIDTH ? root : null;
        for (int level = shift; level >= 0 && node != null; level -= BITS) {
            node = ((Object[]) node)[child(index, level)];
        }
        return (E) node;
    }

    /** The same array with another element at an index of 0 or more. */
    PersistentArray<E> with(int index, @Nullable E element) {
        if (index >>> shift >= WIDTH) {
            Object[] above = new Object[WIDTH];
            above[0] = root;
            return new PersistentArray<E>(above, shift + BITS).with(index, element);
        }
        @Nullable Object[] copy = root.clone();
        @Nullable Object[] node = copy;
        for (int level = shift; level > 0; level -= BITS) {
            Object[] shared = (Object[]) node[child(index, level)];
            Object[] own = shared == null ? new Object[WIDTH] : shared.clone();
            node[child(index, level)] = own;
            node = own;
        }
        node[child(index, 0)] = element;
        return new PersistentArray<>(copy, shift);
    }

    private static int child(int index, int level) {
        return index >>> level & (WIDTH - 1);
    }
}
