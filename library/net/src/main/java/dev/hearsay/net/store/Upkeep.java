package dev.hearsay.net.store;

import java.util.concurrent.TimeUnit;

/** When a store's file needs {@linkplain EntryStore#tidy tidying} or compaction. It does no I/O. On the writing thread. */
final class Upkeep {
    /** How soon after a write the file is synced. */
    static final long TIDY_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A file that was just opened may need a compaction. */
    private boolean compacting = true;

    private boolean untidy;
    private long tidiedAt;

    Upkeep(long now) {
        this.tidiedAt = now;
    }

    /** Returns whether the next slice of a compaction is due at once. */
    boolean isCompacting() {
        return compacting;
    }

    /** Returns whether a round that runs anyway should tidy the file. */
    boolean mayTidy(long now) {
        return now - tidiedAt >= TIDY_NANOS;
    }

    /** Returns the time until tidying is worth a round of its own. */
    long nanosUntilTidying(long now) {
        return untidy ? TIDY_NANOS - (now - tidiedAt) : Long.MAX_VALUE;
    }

    void onWrite() {
        untidy = true;
    }

    void onTidied(boolean again, long now) {
        untidy = again;
        tidiedAt = now;
    }

    void onCompacted(boolean again) {
        compacting = again;
        untidy |= again;
    }

    /** Another process has taken the file over, so it must not be touched. */
    void onTaken() {
        compacting = false;
        untidy = false;
    }
}
