package dev.hearsay.core.state;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A version vector: the last stamp of each {@linkplain Entry#origin origin}, among the versions noted. After clocks were
 * set back, it tells an old version with a wrong stamp from a new one. Not thread-safe.
 */
public final class Origins {
    /** Above this many origins, the half with the oldest stamps is forgotten. A guess. */
    private static final int MAX_SIZE = 256;

    private final Map<Long, Long> last = new LinkedHashMap<>();

    /** Creates an empty vector. */
    public Origins() {}

    /** Returns whether a change removes what may be the last trace of an origin. {@code after} is null for a drop. */
    public static boolean isErased(Entry before, @Nullable Entry after) {
        return StateKind.isData(before.id().kind()) && (after == null || after.origin() != before.origin());
    }

    /** Returns whether an origin belongs to the process with that replica number, from which it counts up. */
    static boolean isOf(long replica, long origin) {
        return Long.compareUnsigned(origin - replica, Integer.MAX_VALUE) < 0;
    }

    /** Notes a version of data, or another member's version vector. */
    public void note(Entry entry) {
        if (StateKind.isData(entry.id().kind())) {
            note(entry.origin(), entry.issued());
        } else if (Correction.isVersionVector(entry)) {
            VersionOrder.read(entry).origins().forEach(this::note);
        }
    }

    /** Notes that an origin has issued that stamp. */
    public void note(long origin, long stamp) {
        last.merge(origin, stamp, Math::max);
        if (last.size() > MAX_SIZE) {
            after(0).stream().skip(MAX_SIZE / 2).forEach(last::remove);
        }
    }

    /** Returns whether a version is known not to be new: it was restamped, or its origin had got at least as far. */
    boolean includes(Entry version) {
        return StateKind.isData(version.id().kind())
                && (version.issued() != version.stamp() || version.stamp() <= last(version.origin()));
    }

    /** Returns the last stamp of an origin; 0 if none is known. */
    long last(long origin) {
        return last.getOrDefault(origin, 0L);
    }

    /** Returns a copy of the latest origins with their last stamps, as many as a correction can name. */
    public Map<Long, Long> latest() {
        Map<Long, Long> latest = new LinkedHashMap<>();
        after(0).stream().limit(Correction.MAX_ORIGINS).forEach(origin -> latest.put(origin, last(origin)));
        return latest;
    }

    /** Returns the origins that have issued a greater stamp, the latest first. */
    List<Long> after(long stamp) {
        return last.entrySet().stream()
                .filter(each -> each.getValue() > stamp)
                .sorted(Map.Entry.<Long, Long>comparingByValue()
                        .thenComparing(Map.Entry.comparingByKey())
                        .reversed())
                .map(Map.Entry::getKey)
                .toList();
    }
}
