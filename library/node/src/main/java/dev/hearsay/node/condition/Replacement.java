package dev.hearsay.node.condition;

/** The size that the pool must keep to replace a failed member, whether the pool has that size, and since when. */
record Replacement(int size, boolean present, long since) {
    /** How long the size must last, so that a short job does not pass for a replacement. A guess. */
    private static final long LASTING_NANOS = 30_000_000_000L;

    boolean hasLasted(long now) {
        return present && now - since >= LASTING_NANOS;
    }

    /** Returns the size that the pool has yet to keep: 0 once the replacement has lasted. */
    int neededSize(long now) {
        return hasLasted(now) ? 0 : size;
    }

    Replacement update(int live, long now) {
        return hasLasted(now) || present == (live >= size) ? this : new Replacement(size, !present, now);
    }
}
