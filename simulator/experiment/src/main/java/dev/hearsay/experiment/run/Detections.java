package dev.hearsay.experiment.run;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/** Measures how long the other members take to report a member that is gone. */
final class Detections {
    private final GroundTruth truth;
    private final BiPredicate<Integer, Integer> believesAlive;
    private final int members;
    private final Map<Integer, Gone> gone = new TreeMap<>();
    private final List<Double> first = new ArrayList<>();
    private final List<Double> all = new ArrayList<>();

    /** A member whose process has ended. */
    private static final class Gone {
        private final long at;
        private final BitSet told = new BitSet();
        private long lastTold;
        private boolean complete;

        private Gone(long at) {
            this.at = at;
            this.lastTold = at;
        }
    }

    /** @param believesAlive whether the first member still takes the second for live */
    Detections(int members, GroundTruth truth, BiPredicate<Integer, Integer> believesAlive) {
        this.members = members;
        this.truth = truth;
        this.believesAlive = believesAlive;
    }

    /** Notes that a process has ended without a farewell. */
    void gone(int member, long now) {
        gone.put(member, new Gone(now));
    }

    /** Notes that a new process has started there, which ends the measurement. */
    void back(int member) {
        gone.remove(member);
    }

    /** Notes that a member reports another as failed. */
    void failed(int observer, int subject, long now) {
        Gone victim = gone.get(subject);
        if (victim == null) {
            return;
        }
        if (victim.told.isEmpty()) {
            first.add((now - victim.at) / 1e9);
        }
        victim.told.set(observer);
        victim.lastTold = now;
    }

    /** Looks whether all that are well have noticed those that are gone. */
    void look(long now) {
        gone.forEach((member, victim) -> {
            if (!victim.complete && !victim.told.isEmpty() && noticedByAll(member, victim, now)) {
                victim.complete = true;
                all.add((victim.lastTold - victim.at) / 1e9);
            }
        });
    }

    private boolean noticedByAll(int member, Gone victim, long now) {
        for (int observer = 0; observer < members; observer++) {
            boolean asked = observer != member && !victim.told.get(observer) && truth.well(observer, now);
            if (asked && believesAlive.test(observer, member)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns how many members have been gone for longer than the longest suspicion, without all healthy members
     * knowing it.
     */
    int undetected(long now) {
        return (int) gone.values().stream()
                .filter(victim -> !victim.complete && now - victim.at > truth.grace())
                .count();
    }

    Samples first() {
        return new Samples(first);
    }

    Samples all() {
        return new Samples(all);
    }
}
