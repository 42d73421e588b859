package dev.hearsay.core.state.merge;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.PnCount;
import dev.hearsay.core.state.Share;
import org.jspecify.annotations.Nullable;

/**
 * Merges two versions of a counter's {@link Share}. As for all entries, the greater version wins. If the other one says
 * something that the winner lacks, a third version with both follows. library/core/design/counters.md has the argument.
 */
public final class Shares {
    private Shares() {}

    /** Returns the version that has to replace the winner; null if the loser adds nothing, as is usual. */
    public static @Nullable Entry join(Entry winner, Entry loser) {
        Share won = Share.of(winner);
        Share lost = Share.of(loser);
        if (lost == null) {
            return null;
        }
        if (won == null) {
            boolean wins = isStaleImport(winner, lost) || (winner.deleted() && outlasts(loser, winner));
            return wins ? lost.in(winner.successor(loser.expires())) : null;
        }
        boolean oneSeries = won.series() == lost.series();
        Share both = oneSeries ? won.join(lost) : won;
        boolean renewed = oneSeries && !winner.deleted() && outlasts(loser, winner);
        if ((both.equals(won) && !renewed) || (winner.deleted() && both.count().equals(PnCount.NOTHING))) {
            return null;
        }
        Entry latest = winner.deleted() || renewed || lost.total().isAheadOf(won.total()) ? loser : winner;
        return both.in(winner.successor(outlasts(winner, latest) ? winner.expires() : latest.expires()));
    }

    /** Returns whether a version has been {@linkplain #prolonged prolonged} beyond the other's end. Its floor shows that. */
    private static boolean outlasts(Entry renewal, Entry other) {
        return renewal.expires() != 0 && renewal.floor() != 0 && renewal.endStamp() > other.endStamp();
    }

    /**
     * Returns another writer's version with a later expiry. It ranks one step higher for each millisecond gained, and so beats
     * the tombstone that a member makes of an earlier expiry. An addition or a clear that loses against it is {@linkplain #join
     * joined}. A stored version without a share cannot be joined, and so keeps its rank.
     */
    static Entry prolonged(Entry version, long expires) {
        long writer = version.writer() + 2 * (expires - version.expires());
        Entry next = Entry.of(version.id(), version.stamp(), writer, expires, version.value())
                .withFloor(version.floor());
        Share share = Share.of(version);
        return share == null ? next : share.in(next.withFloor(version.height() + expires - version.expires()));
    }

    /** A member that lacks a share imports it without its series, and gives an old count the newest stamp. */
    private static boolean isStaleImport(Entry winner, Share lost) {
        return !winner.deleted()
                && winner.writer() != winner.id().owner()
                && lost.count().isAheadOf(PnCount.of(winner.value()));
    }
}
