package dev.hearsay.core.state;

import dev.hearsay.core.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
    /** How many origins are remembered, and how many a correction names. Guesses. */
    private static final int MAX_REMEMBERED = 64;

    private static final int MAX_NAMED = 8;

    /** Corrections may fill the state up to this share of its limits, well before tombstones are dropped early. */
    private static final double MAX_FILL = 0.8;

    private final StateContext context;
    private final VersionOrder order;
    private final OtherClocks others;

    /** For each origin, its greatest stamp that another origin has overwritten here. The most recent is last. */
    private final Map<Long, Long> overwritten = new LinkedHashMap<>(0, 0.75f, true);

    Corrections(StateContext context, VersionOrder order, OtherClocks others) {
        this.context = context;
        this.order = order;
        this.others = others;
    }

    /** Notes that a version has replaced {@code before}, which a copy of some store may still hold. */
    void onReplaced(@Nullable Entry before, Entry entry) {
        if (before != null && before.origin() != entry.origin() && isData(entry)) {
            overwritten.merge(before.origin(), before.stamp(), Math::max);
            if (overwritten.size() > MAX_REMEMBERED) {
                overwritten.remove(overwritten.keySet().iterator().next());
            }
        }
    }

    /** Returns the corrections to write before an own write that replaces {@code before}. */
    List<Entry> forWrite(@Nullable Entry before, Entry entry, long now) {
        if (before == null || !isData(entry)) {
            return List.of();
        }
        if (before.stamp() > entry.stamp() && !order.supersedes(entry, before)) {
            return correct(before, entry, entry.stamp() - 1, entry.stamp(), now);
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

    /** Returns the corrections to write before a version is replaced by itself with a stamp up to {@code latest}. */
    List<Entry> forRestamp(@Nullable Entry wrong, Entry right, long latest, long now) {
        return wrong != null && isData(right) && wrong.stamp() > right.stamp()
                ? correct(wrong, right, right.stamp(), latest, now)
                : List.of();
    }

    /** @param latest the origins of greater stamps had wrong clocks */
    private List<Entry> correct(Entry before, Entry entry, long right, long latest, long now) {
        Map<Long, Long> origins = new LinkedHashMap<>();
        origins.put(before.origin(), before.stamp());
        long wrong = before.stamp();
        for (Entry known : order.corrections(entry)) {
            // What ranked below the replaced version has to rank below its successor.
            Correction earlier = VersionOrder.read(known);
            wrong = Math.max(wrong, earlier.wrong());
            earlier.origins().forEach((origin, last) -> name(origins, origin, last));
        }
        overwritten.forEach((origin, last) -> {
            if (last > latest) {
                name(origins, origin, Math.min(last, before.stamp()));
            }
        });
        // The present origin may still issue such stamps, and so may earlier releases, which never change theirs.
        origins.keySet()
                .removeIf(origin -> origin == context.origin()
                        || (others.includeEarlierRelease(now) && !context.wasOrigin(origin)));
        if (origins.isEmpty() || isCrowded()) {
            return List.of();
        }
        EntryId id = new Correction(wrong, right, origins).id(entry.id());
        return List.of(write(id, entry.deleted(), entry.expires(), now));
    }

    private static void name(Map<Long, Long> origins, long origin, long last) {
        if (origins.size() < MAX_NAMED || origins.containsKey(origin)) {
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
