package dev.hearsay.node.state;

import dev.hearsay.core.Event;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.Quarantine;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.Views;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.NavigableMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs wrong clocks: whose it is, what it shows, and how far off it is. */
public final class ClockLog {
    private static final Logger log = LoggerFactory.getLogger(ClockLog.class);

    private ClockLog() {}

    /** Logs that the node's clock is wrong, or right again. Returns whether the event is about that. */
    public static boolean on(Event event, String node, LongSupplier wallMillis) {
        if (event instanceof Event.StateClockApart apart) {
            Instant clock = Instant.ofEpochMilli(wallMillis.getAsLong());
            Duration by = Duration.ofMillis(Math.abs(apart.aheadMillis()));
            if (apart.aheadMillis() > 0) {
                log.warn(
                        "the clock of node '{}' shows {}, {} ahead of those of most members: they refuse its writes to shared state until its clock is corrected",
                        node,
                        clock,
                        seconds(by));
            } else if (apart.aheadMillis() < 0) {
                log.warn(
                        "the clock of node '{}' shows {}, {} behind those of most members: it refuses their writes to shared state until its clock is corrected",
                        node,
                        clock,
                        seconds(by));
            } else {
                log.info("the clock of node '{}' shows {}, in agreement with most members", node, clock);
            }
            return true;
        } else if (event instanceof Event.StateStampsSet set) {
            log.warn(
                    "the clock of node '{}' was {} ahead and has been set back to {}: {} entries of shared state that it wrote meanwhile are rewritten with correct timestamps",
                    node,
                    seconds(Duration.ofMillis(set.aheadMillis())),
                    Instant.ofEpochMilli(wallMillis.getAsLong()),
                    set.entries());
            return true;
        }
        return false;
    }

    /** Warns of stored entries that are ahead of the clock, and must wait for it. */
    public static void waiting(Collection<Entry> waiting, int kept, String node, long wallMillis) {
        waiting.stream()
                .max(Comparator.comparingLong(Entry::time))
                .ifPresent(last -> log.warn(
                        "node '{}' does not use {} of the {} entries of its state store yet: they were written ahead of this machine's clock, which shows {}, the last {} ahead by {}. They become visible when the clock catches up",
                        node,
                        waiting.size(),
                        kept,
                        Instant.ofEpochMilli(wallMillis),
                        ahead(last, wallMillis),
                        process(last.writer())));
    }

    /** Returns what is wrong with an entry, to follow "an entry that". */
    public static String wrong(Quarantine.Quarantined what, NavigableMap<EntryId, Entry> entries, long wallMillis) {
        return what.reason() == Quarantine.Reason.AHEAD
                ? "is stamped " + ahead(what.entry(), wallMillis) + " ahead of this node's clock, which shows "
                        + Instant.ofEpochMilli(wallMillis) + ", by " + writer(what.entry(), entries)
                : what.reason().text();
    }

    private static String ahead(Entry entry, long wallMillis) {
        return seconds(Duration.ofMillis(HybridClock.millis(entry.time()) - wallMillis));
    }

    private static String seconds(Duration time) {
        return time.toSeconds() + " s";
    }

    /** Names the member whose process wrote an entry, if a fact with an empty key tells. Otherwise names the process. */
    private static String writer(Entry entry, NavigableMap<EntryId, Entry> entries) {
        if (entry.id().kind() == StateKind.FACT) {
            return "'" + entry.id().collection() + "'";
        }
        for (String member : Views.collections(entries, StateKind.FACT)) {
            Entry boot = entries.get(EntryId.first(StateKind.FACT, member));
            if (boot != null && boot.writer() == entry.writer()) {
                return "'" + member + "'";
            }
        }
        return process(entry.writer());
    }

    private static String process(long writer) {
        return "process " + Long.toHexString(writer);
    }
}
