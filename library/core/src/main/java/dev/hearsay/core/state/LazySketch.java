package dev.hearsay.core.state;

/**
 * The {@link Sketch} of a table, brought up to date when an exchange needs it. Changes cost less in a batch, while the
 * cells are in the processor's cache. If there were more changes than there are entries, it is rebuilt instead.
 */
final class LazySketch {
    /** Changes that may wait. It bounds their memory, and how long catching up keeps the node busy. */
    static final int MAX_WAITING = 1 << 14;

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
            sketch = new Sketch(Math.max(cells, sketch.size()));
            entries.forEachHash(sketch::add);
            outdated = false;
            forgetChanges();
        } else if (waiting() > 0) {
            catchUp();
        }
        return sketch;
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
