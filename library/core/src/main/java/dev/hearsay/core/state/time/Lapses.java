package dev.hearsay.core.state.time;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.merge.OwnFacts;
import dev.hearsay.core.state.merge.StateContext;
import dev.hearsay.core.state.table.StateTable;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides which versions <i>lapse</i>: they go without a tombstone, because all that they hide has expired.
 *
 * <p>A token that lives for a minute expires in every copy of the state by itself, so nobody has to remember it. The
 * same holds for the tombstone of that token. The writer states the time in {@link Entry#hidesUntil}.
 *
 * <p>The writer may not know every earlier version. A member that finds a longer-lived one replaces the winner with its
 * {@linkplain Entry#pinned pinned} form, which spreads and is stored like any version, and leaves a tombstone.
 *
 * <p>A clock that is set back revives expired values, and only a tombstone hides those. So a version that has replaced
 * anything lapses only where the room is needed.
 */
public final class Lapses {
    /** A state has room to spare while it takes less than a tenth of its limits. A guess. */
    private static final int SPARE_DIVISOR = 10;

    private final StateConfig config;
    private final StateTable table;

    public Lapses(StateContext context) {
        this.config = context.config();
        this.table = context.table();
    }

    /** Returns the new versions that this node is about to write, each with its lapse if it has one. */
    public List<Entry> dated(List<Entry> versions) {
        List<Entry> dated = new ArrayList<>(versions.size());
        for (Entry version : versions) {
            dated.add(mayLapse(version) ? version.hidingUntil(lapse(version, table.find(version.id()))) : version);
        }
        return dated;
    }

    /** Other facts are few. A counter's tombstone also concerns the additions that follow it. */
    private static boolean mayLapse(Entry version) {
        int kind = version.id().kind();
        return (version.deleted() ? kind != StateKind.COUNTER : version.expires() != 0)
                && (StateKind.isData(kind) || isSubscription(version));
    }

    private long lapse(Entry version, @Nullable Entry replaced) {
        if (replaced == null) {
            return version.deleted() ? Entry.FOREVER : version.expires();
        }
        if (replaced.hidesUntil() == Entry.FOREVER || canAffordTombstone(version)) {
            return Entry.FOREVER;
        }
        // A member that is cut off may have renewed the replaced value until this moment.
        long later = Math.max(0, HybridClock.millis(version.height()) - HybridClock.millis(replaced.height()));
        return Math.max(version.expires(), replaced.hidesUntil() + later);
    }

    /** Returns whether the greater of two versions would lapse while the other may still return. */
    public boolean needsPin(Entry winner, Entry loser) {
        return winner.hidesUntil() != Entry.FOREVER
                && winner.supersedes(loser)
                && (loser.hidesUntil() > winner.hidesUntil()
                        || (!loser.isSameWrite(winner) && canAffordTombstone(winner)))
                && winner.intact()
                && loser.intact();
    }

    /** A subscription that returns costs only traffic. */
    private boolean canAffordTombstone(Entry version) {
        return table.size() < config.maxEntries() / SPARE_DIVISOR
                && table.bytes() < config.maxBytes() / SPARE_DIVISOR
                && !isSubscription(version);
    }

    private static boolean isSubscription(Entry version) {
        return version.id().kind() == StateKind.FACT
                && OwnFacts.isSubscription(version.id().key());
    }
}
