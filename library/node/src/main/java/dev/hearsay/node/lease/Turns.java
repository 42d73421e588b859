package dev.hearsay.node.lease;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Makes a member that takes the same names in a loop pause now and then. Without that it would always win, because it
 * asks again before the others hear of its release.
 */
final class Turns {
    /** Long enough for waiting members in a data centre to hear of a release, and to ask. */
    private static final long PAUSE = 40 * Time.MILLISECOND;

    /** A loop without rivals loses at most a sixth of its time. */
    private static final long TURN = 5 * PAUSE;

    /** The most runs that are remembered. The oldest is forgotten. */
    private static final int MAX_RUNS = 1024;

    /** Grants that have followed each other without a pause. */
    private record Run(long began, long ended) {}

    private final Map<List<String>, Run> runs = new LinkedHashMap<>();

    void onReleased(List<String> names, long grantedAt, long now) {
        Run last = runs.remove(names);
        runs.put(names, new Run(last != null && grantedAt - last.ended < PAUSE ? last.began : grantedAt, now));
        // A grant that follows so old a run and is still held has used up a turn by itself.
        while (runs.size() > MAX_RUNS || now - runs.values().iterator().next().ended > PAUSE + TURN) {
            runs.remove(runs.keySet().iterator().next());
        }
    }

    /** Returns how many nanoseconds a request for the names should wait. */
    long delay(List<String> names, long now) {
        Run last = runs.get(names);
        return last == null || last.ended - last.began < TURN ? 0 : Math.max(0, last.ended + PAUSE - now);
    }
}
