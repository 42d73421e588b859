package dev.hearsay.core.state;

import dev.hearsay.core.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * What one version of a counter's entry says beyond its count. Each part only grows, so two versions can be {@linkplain
 * #join joined} instead of one replacing the other. That makes a clear remove exactly what it has seen, whatever is added
 * meanwhile. The entry's value is always the {@link #count}, which is all that readers and backups need.
 *
 * @param series names the versions whose totals build on each other: the height of the first one
 * @param total all that was added and subtracted
 * @param cleared the part of the total that clears have seen
 * @param round rises when restored counts are cleared again. A series that replaces another begins with 1
 * @param restored the cleared counts that an import has brought back in this round
 */
public record Share(long series, PnCount total, PnCount cleared, long round, PnCount restored) {
    /** Returns the share that a new version begins, which has that count. */
    public static Share begunBy(Entry version, PnCount count, boolean replacesAnother) {
        return new Share(version.height(), count, PnCount.NOTHING, replacesAnother ? 1 : 0, PnCount.NOTHING);
    }

    /** Reads a version. Returns null for other types, for stored versions that have only a count, and for the tombstone of an expiry. */
    public static @Nullable Share of(Entry version) {
        long series = version.id().kind() == StateKind.COUNTER ? version.shareField(0) : 0;
        if (series == 0) {
            return null;
        }
        PnCount cleared = new PnCount(version.shareField(1), version.shareField(2));
        PnCount restored = new PnCount(version.shareField(4), version.shareField(5));
        PnCount total = PnCount.of(version.value()).plus(cleared).minus(restored);
        return new Share(series, total, cleared, version.shareField(3), restored);
    }

    /** Returns that new version with this share. A tombstone needs a share without a count. */
    public Entry in(Entry version) {
        Bytes value = version.deleted() ? Bytes.EMPTY : count().bytes();
        return version.withShare(
                value, series, cleared.added(), cleared.taken(), round, restored.added(), restored.taken());
    }

    public PnCount count() {
        return total.minus(cleared).plus(restored);
    }

    /** Returns whether the count is all that was ever counted under its id, so that no backup can have more. */
    public boolean isWhole() {
        return round == 0 && cleared.equals(PnCount.NOTHING);
    }

    /** Returns this share after an addition; null if the totals would wrap around, and so look like earlier ones. */
    public @Nullable Share plus(long amount) {
        PnCount next = total.plus(amount);
        return total.isAheadOf(next) ? null : new Share(series, next, cleared, round, restored);
    }

    /** Returns this share after a clear. */
    public Share clear() {
        return new Share(series, total, total, restored.equals(PnCount.NOTHING) ? round : round + 1, PnCount.NOTHING);
    }

    /** Returns the least share that includes this one and another of its series. */
    public Share join(Share other) {
        boolean later = round == other.round ? other.restored.isAheadOf(restored) : other.round > round;
        Share last = later ? other : this;
        return new Share(series, total.max(other.total), cleared.max(other.cleared), last.round, last.restored);
    }

    /** Returns this share with the counts of a backup that was taken before its last clear. */
    Share unclear(PnCount saved) {
        return new Share(series, total, cleared, round, restored.max(saved.isAheadOf(cleared) ? cleared : saved));
    }

    /** Returns this share with at least the count of a backup. */
    Share catchUp(PnCount saved) {
        return saved.isAheadOf(count())
                ? new Share(series, total.plus(saved.minus(count())), cleared, round, restored)
                : this;
    }
}
