package dev.hearsay.learning;

import dev.hearsay.api.State;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The scores that this member has given, each with its history. Thread-safe. */
final class OwnScores {
    /** A history of this length fits into a packet. */
    static final int MAX_POINTS = 40;

    /** A guess. Beyond it, the score that has gone longest without an update is withdrawn. */
    static final int MAX_SCORES = 1024;

    private final State state;

    /** By the key of the fact, the least recently updated first. */
    private final Map<String, List<Score.Point>> histories = new LinkedHashMap<>();

    OwnScores(State state) {
        this.state = state;
    }

    synchronized CompletableFuture<Void> add(String key, Score.Point point) {
        List<Score.Point> known = histories.remove(key);
        List<Score.Point> history = known == null ? new ArrayList<>() : known;
        // A model that has become younger was restarted, and the points beyond its age belong to its predecessor.
        history.removeIf(earlier -> earlier.age() >= point.age());
        history.add(point);
        if (history.size() > MAX_POINTS) {
            history.remove(mostCrowded(history));
        }
        histories.put(key, history);
        if (histories.size() > MAX_SCORES) {
            Iterator<String> keys = histories.keySet().iterator();
            var _ = state.removeFact(keys.next());
            keys.remove();
        }
        return state.fact(key, Facts.scoreValue(history));
    }

    /** Withdraws the scores whose keys begin with the prefix. */
    synchronized CompletableFuture<Void> withdraw(String prefix) {
        List<String> keys = histories.keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .toList();
        keys.forEach(histories::remove);
        return CompletableFuture.allOf(keys.stream().map(state::removeFact).toArray(CompletableFuture<?>[]::new));
    }

    /** Returns the inner point whose neighbours are closest. Dropping it keeps the curve evenly covered. */
    private static int mostCrowded(List<Score.Point> history) {
        int best = 1;
        for (int i = 2; i < history.size() - 1; i++) {
            best = gapAround(history, i) < gapAround(history, best) ? i : best;
        }
        return best;
    }

    private static long gapAround(List<Score.Point> history, int index) {
        return history.get(index + 1).age() - history.get(index - 1).age();
    }
}
