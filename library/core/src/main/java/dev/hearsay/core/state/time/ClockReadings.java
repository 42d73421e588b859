package dev.hearsay.core.state.time;

import dev.hearsay.core.state.WallTime;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The wall clocks that other members have last reported. */
final class ClockReadings {
    /** How many members count as recently heard. */
    static final int RECENT = 7;

    /** By member, the most recent last. */
    private final Map<String, WallTime> readings = new LinkedHashMap<>();

    /** Records a reading, and forgets those that are neither recent nor of a member in {@code kept}. */
    void add(String member, WallTime reading, List<String> kept) {
        readings.remove(member);
        readings.put(member, reading);
        Iterator<String> names = readings.keySet().iterator();
        for (int older = readings.size() - RECENT; older > 0; older--) {
            if (!kept.contains(names.next())) {
                names.remove();
            }
        }
    }

    void removeIf(Predicate<String> member) {
        readings.keySet().removeIf(member);
    }

    void clear() {
        readings.clear();
    }

    /** Returns a member's clock; null unless it was reported after {@code since} on the monotonic clock. */
    @Nullable WallTime of(String member, long since) {
        WallTime reading = readings.get(member);
        return reading != null && reading.readAt() - since > 0 ? reading : null;
    }

    /** Returns by how many milliseconds each recently heard clock is ahead of {@code own}, in ascending order. */
    long[] recentOffsets(WallTime own) {
        long[] offsets = new long[Math.min(RECENT, readings.size())];
        int next = 0;
        for (WallTime reading : readings.values()) {
            // Later readings overwrite earlier ones.
            offsets[next++ % RECENT] = reading.minus(own);
        }
        Arrays.sort(offsets);
        return offsets;
    }
}
