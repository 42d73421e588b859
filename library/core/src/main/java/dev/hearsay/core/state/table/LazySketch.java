package dev.hearsay.core.state.table;

import dev.hearsay.core.state.Hashes;
import dev.hearsay.core.state.Sketch;

/**
 * The {@link Sketch} of a table, brought up to date when an exchange needs it. Changes cost less in a batch, while the
 * cells are in the processor's cache. If there were more changes than there are entries, it is rebuilt instead.
 *
 * <p>Only a small table is ever walked. A large one keeps all the cells that an exchange can ask for.
 */
final class LazySketch {
    /** Changes that may wait. It bounds their memory, and how long catching up keeps the node busy. */
    static final int MAX_WAITING = 1 << 12;

    /** A table with this many entries is large. Its cells then take at most a sixth of the memory of its entries. */
    static final int LARGE = 1 << 13;

    private final StateTable entries;
    private Sketch sketch;
    private Hashes added = new Hashes();
    private Hashes removed = new Hashes();

    /** Whether changes have gone unrecorded. */
    private boolean outdated;

    /** @param entries a table that is still empty, and will report each change */
    LazySketch(StateTable entries, int cells) {
        this.entries = entries;
        this.sketch = new Sketch(cells);
    }

    void onAdded(long hash) {
        note(added, hash);
        if (entries.size() >= LARGE && (outdated || sketch.size() < StateTable.MAX_CELLS)) {
            rebuild(StateTable.MAX_CELLS);
        }
    }

    void onRemoved(long hash) {
        note(removed, hash);
    }

    /**
     * Returns a sketch with at least that many cells. It never shrinks: while writes keep coming, every exchange needs
     * about as many.
     */
    Sketch get(int cells) {
        if (outdated || cells > sketch.size()) {
            rebuild(cells);
        } else if (waiting() > 0) {
            catchUp();
        }
        return sketch;
    }

    private void rebuild(int cells) {
        sketch = new Sketch(Math.max(cells, sketch.size()));
        entries.forEachHash(sketch::add);
        outdated = false;
        forgetChanges();
    }

    private void note(Hashes changes, long hash) {
        if (outdated) {
            return;
        }
        changes.append(hash);
        if (waiting() > entries.size()) {
            outdated = true;
            forgetChanges();
        } else if (waiting() == MAX_WAITING) {
            catchUp();
        }
    }

    private void catchUp() {
        for (int i = 0; i < added.size(); i++) {
            sketch.add(added.at(i));
        }
        for (int i = 0; i < removed.size(); i++) {
            sketch.remove(removed.at(i));
        }
        forgetChanges();
    }

    private int waiting() {
        return added.size() + removed.size();
    }

    private void forgetChanges() {
        added = new Hashes();
        removed = new Hashes();
    }
}
