package dev.hearsay.experiment.fuzz;

import static dev.hearsay.experiment.fuzz.RandomOperations.keys;

import dev.hearsay.experiment.Dice;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;

/**
 * The restores of one scenario. None takes a copy from a time that all members have been rolled back over. The cluster lacks
 * the writes of that time, and cannot tell them from deleted ones, so it promises only to set them aside.
 */
final class Rollbacks {
    private record Rollback(long at, int first, int count, long copiedAt) {}

    private final int members;
    private final List<Rollback> earlier = new ArrayList<>();

    Rollbacks(int members) {
        this.members = members;
    }

    /** Returns the keys of a restore of so many members, with the wanted copy or else an older one. Times are in milliseconds. */
    Map<String, Object> add(long at, int first, int count, long wanted) {
        long copiedAt = keptUpTo(wanted);
        earlier.add(new Rollback(at, first, count, copiedAt));
        return keys("who", RandomOperations.range(first, first + count), "copied-at", Dice.millis(copiedAt));
    }

    /** Returns the latest time, up to the given one, that some member has not been rolled back over. */
    private long keptUpTo(long time) {
        BitSet rolledBack = new BitSet();
        long latestCopy = 0;
        for (Rollback each : earlier) {
            if (each.copiedAt < time && time <= each.at) {
                rolledBack.set(each.first, each.first + each.count);
                latestCopy = Math.max(latestCopy, each.copiedAt);
            }
        }
        return rolledBack.cardinality() == members ? keptUpTo(latestCopy) : time;
    }
}
