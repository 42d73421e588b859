package dev.hearsay.core.state;

import dev.hearsay.core.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes a {@link Correction} whenever this node replaces a version with one that has a lesser stamp.
 *
 * <p>A's clock is an hour ahead when it writes a key, and its store is copied. The clock is set back, A restamps the
 * write, and B overwrites it. Then the copy is restored. Without the correction, its stamp would override B's write.
 *
 * <p>A correction names origins, because the copy may hold any earlier version from the same wrong clock. It lasts as
 * long as the version that it protects, and becomes a tombstone once the entry is written after the wrong stamp.
 */
final class Corrections {
    /** Corrections may fill the state up to this share of its limits, well before tombstones are dropped early. */
    private static final double MAX_FILL = 0.8;

    /** The subject of version vectors, which is no entry of the application. */
    private static final EntryId CLOCKS = EntryId.first(StateKind.CORRECTION, "clocks", Bytes.EMPTY);

    private final StateContext context;
    private final VersionOrder order;
    private final FutureStamps future;
    private final Origins seen;

    Corrections(StateContext context, VersionOrder order, FutureStamps future) {
        this.context = context;
        this.order = order;
        this.future = future;
        this.seen = future.seen();
    }

    /** Returns the corrections to write when {@code entry} replaces {@code before}, in case its stamp is the lesser. */
    List<Entry> forOvertaking(@Nullable Entry before, Entry entry, long now) {
        return forOvertaking(before, entry, seen, now);
    }

    /** @param past includes the versions that {@code before} may have replaced */
    List<Entry> forOvertaking(@Nullable Entry before, Entry entry, Origins past, long now) {
        return before != null && isData(entry) && before.stamp() > entry.stamp() && !order.supersedes(entry, before)
                ? entries(below(before, entry, past, now), entry, now)
                : List.of();
    }

    /** As {@link #forOvertaking}, even if {@code before} is corrected already: its restamped version may still arrive, with a floor. */
    List<Entry> forOverwriting(@Nullable Entry before, Entry entry, long now) {
        return before != null
                        && entry.id().kind() == StateKind.MAP
                        && before.stamp() > Math.max(entry.stamp(), entry.floor())
                ? entries(below(before, entry, seen, now), entry, now)
                : forOvertaking(before, entry, now);
    }

    /**
     * Returns the correction to add when another member's new write replaces a version that is ahead. Its writer may have joined
     * too late to name all predecessors.
     */
    List<Entry> forMissedOrigins(Entry before, Entry entry, long now) {
        if (!isData(entry) || !future.isAhead(before, now) || !future.isAfterSetBack(entry, seen, now)) {
            return List.of();
        }
        Origins named = new Origins();
        order.corrections(entry)
                .forEach(known -> VersionOrder.read(known).origins().forEach(named::note));
        Correction complete = below(before, entry, seen, now);
        boolean missed = complete.origins().entrySet().stream()
                .anyMatch(origin -> Math.min(origin.getValue(), complete.wrong())
                        > Math.max(named.last(origin.getKey()), entry.stamp()));
        return missed ? entries(complete, entry, now) : List.of();
    }

    /** Returns the existing corrections that an own write ends, renews or gives another expiry. */
    List<Entry> forWrite(@Nullable Entry before, Entry entry, long now) {
        if (before == null || !isData(entry)) {
            return List.of();
        }
        List<Entry> changed = new ArrayList<>(0);
        for (Entry known : order.corrections(before.stamp() < entry.stamp() ? before : entry)) {
            boolean ends =
                    entry.deleted() || entry.stamp() > VersionOrder.read(known).wrong();
            if (ends != known.deleted() || (!ends && known.expires() != entry.expires())) {
                changed.add(write(known.id(), ends, entry.expires(), now));
            }
        }
        return changed;
    }

    /**
     * Returns the corrections to write before a version is restamped.
     *
     * @param since the write may have replaced a version of any origin that has a later stamp in {@code past}
     */
    List<Entry> forRestamp(@Nullable Entry wrong, Entry right, Origins past, long since, long now) {
        return wrong != null && isData(right) && wrong.stamp() > right.stamp()
                ? entries(correct(wrong, right, right.stamp(), past, since, now), right, now)
                : List.of();
    }

    /**
     * Returns the version vector to share after this node's clock was set back, if it was not the only wrong origin. A member
     * that has missed an origin would take its old versions for new ones.
     */
    List<Entry> forSetBack(long now) {
        List<Long> wrong = seen.after(future.latest(now));
        if (wrong.size() < 2 || future.hasEarlierRelease(now) || isCrowded()) {
            return List.of();
        }
        Map<Long, Long> origins = new TreeMap<>();
        for (long origin : seen.after(HybridClock.at(context.clock().wallMillis(now)))) {
            name(origins, origin, seen.last(origin));
        }
        long last = seen.last(wrong.get(0));
        return List.of(write(new Correction(last, last, origins).id(CLOCKS), false, HybridClock.millis(last), now));
    }

    /** Returns the correction that ranks {@code before} and its possible predecessors just below {@code entry}. */
    private Correction below(Entry before, Entry entry, Origins past, long now) {
        return correct(before, entry, entry.stamp() - 1, past, entry.stamp(), now);
    }

    /** @param since the origins that have later stamps in {@code past} are named too */
    private Correction correct(Entry before, Entry entry, long right, Origins past, long since, long now) {
        // Sorted, so that members which correct the same version mostly write the same id.
        Map<Long, Long> origins = new TreeMap<>();
        long wrong = before.issued();
        origins.put(before.origin(), wrong);
        for (Entry known : order.corrections(entry)) {
            // What ranked below the replaced version has to rank below its successor.
            Correction earlier = VersionOrder.read(known);
            boolean ofLaterWrite = right == entry.stamp() && !earlier.isWithin(past);
            if (earlier.right() > (ofLaterWrite ? future.latest(now) : Math.min(since, future.latest(now)))
                    && earlier.right() <= before.stamp()
                    && !earlier.covers(before)) {
                wrong = Math.max(wrong, earlier.wrong());
                earlier.origins().forEach((origin, last) -> name(origins, origin, last));
            }
        }
        long owner = entry.id().owner();
        for (long origin : past.after(since)) {
            if (owner == 0 || Origins.isOf(owner, origin)) {
                name(origins, origin, Math.min(past.last(origin), before.stamp()));
            }
        }
        // The present origin may still issue such stamps, and so may earlier releases, which never change theirs.
        origins.keySet()
                .removeIf(origin -> origin == context.origin()
                        || (future.hasEarlierRelease(now) && !Origins.isOf(context.replica(), origin)));
        return new Correction(wrong, right, origins);
    }

    /** Stamps a correction that protects {@code entry}, unless it names no origin or there is no room. */
    private List<Entry> entries(Correction correction, Entry entry, long now) {
        return correction.origins().isEmpty() || isCrowded()
                ? List.of()
                : List.of(write(correction.id(entry.id()), entry.deleted(), entry.expires(), now));
    }

    private static void name(Map<Long, Long> origins, long origin, long last) {
        if (origins.size() < Correction.MAX_ORIGINS || origins.containsKey(origin)) {
            origins.merge(origin, last, Math::max);
        }
    }

    private Entry write(EntryId id, boolean deleted, long expires, long now) {
        long stamp = context.clock().next(now);
        return deleted
                ? Entry.tombstone(id, stamp, context.replica())
                : Entry.of(id, stamp, context.replica(), expires, Bytes.EMPTY);
    }

    private boolean isCrowded() {
        return context.table().size() >= MAX_FILL * context.config().maxEntries()
                || context.table().bytes() >= MAX_FILL * context.config().maxBytes();
    }

    private static boolean isData(Entry entry) {
        return StateKind.isData(entry.id().kind());
    }
}
