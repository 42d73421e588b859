package dev.hearsay.core;

/**
 * Finds the slots of a table by well-mixed tags of 32 bits, with linear probing. Several slots may have the same tag. A search
 * mostly reads one cache line, and the garbage collector has no reference to follow.
 */
public final class SlotIndex {
    /** Means that there is no such cell. */
    public static final int NONE = -1;

    private static final int FIRST_CELLS = 4;

    /** A cell is two numbers: the tag, and the slot plus one. That is 0 in a free cell. */
    private int[] cells = new int[2 * FIRST_CELLS];

    /** The length less one. Reading the array's own would wait for another cache line before each search. */
    private int mask = cells.length - 1;

    private int size;

    /** Creates an empty index. */
    public SlotIndex() {}

    /** Returns the first cell with that tag, or {@link #NONE}. Cells are valid until the next change. */
    public int first(int tag) {
        return search(home(tag), tag);
    }

    /** Pulls the first cell of a search for that tag into the cache, without a branch. The result is meaningless. */
    public int prefetch(int tag) {
        return cells[home(tag)];
    }

    /** Returns the next cell with the tag of that one, or {@link #NONE}. */
    public int next(int cell) {
        return search(after(cell), cells[cell]);
    }

    /** Returns the slot that the cell stands for. */
    public int slot(int cell) {
        return cells[cell + 1] - 1;
    }

    /** Enters a slot under its tag. */
    public void add(int tag, int slot) {
        if (4 * ++size > mask + 1) {
            grow();
        }
        place(tag, slot + 1);
    }

    /** Takes a slot out, and closes the gap with later cells that a search would not reach otherwise. */
    public void remove(int tag, int slot) {
        int gap = first(tag);
        while (gap != NONE && slot(gap) != slot) {
            gap = next(gap);
        }
        if (gap == NONE) {
            return;
        }
        for (int at = after(gap); occupied(at); at = after(at)) {
            if (wrap(at - home(cells[at])) >= wrap(at - gap)) {
                cells[gap] = cells[at];
                cells[gap + 1] = cells[at + 1];
                gap = at;
            }
        }
        cells[gap + 1] = 0;
        size--;
    }

    private int search(int from, int tag) {
        for (int at = from; occupied(at); at = after(at)) {
            if (cells[at] == tag) {
                return at;
            }
        }
        return NONE;
    }

    private void grow() {
        int[] old = cells;
        cells = new int[2 * old.length];
        mask = cells.length - 1;
        for (int at = 0; at < old.length; at += 2) {
            if (old[at + 1] != 0) {
                place(old[at], old[at + 1]);
            }
        }
    }

    private void place(int tag, int content) {
        int at = home(tag);
        while (occupied(at)) {
            at = after(at);
        }
        cells[at] = tag;
        cells[at + 1] = content;
    }

    private boolean occupied(int cell) {
        return cells[cell + 1] != 0;
    }

    private int home(int tag) {
        return wrap(tag << 1);
    }

    private int after(int cell) {
        return wrap(cell + 2);
    }

    private int wrap(int cell) {
        return cell & mask;
    }
}
