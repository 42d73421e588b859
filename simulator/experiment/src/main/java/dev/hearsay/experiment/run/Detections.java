package dev.hearsay.experiment.run;

import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/** Measures how long the other members take to report a member that is gone. */
final class Detections {
    private final GroundTruth truth;
    private final BiPredicate<Integer, Integer> believesAlive;
    private final int members;
    private final Map<Integer, Gone> gone = new TreeMap<>();
    private final Durations first = new Durations();
    private final Durations all = new Durations();

    /** A member whose process has ended. */
    private static final class Gone {
        private final long at;
        private final BitSet told = new BitSet();
        private long lastTold;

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

    /** Notes that a process has ended without a farewell. If all running members have given it up before, nothing is left to detect. */
    void gone(int member, long now) {
        if (IntStream.range(0, members).anyMatch(other -> truth.isUp(other) && believesAlive.test(other, member))) {
            gone.put(member, new Gone(now));
        }
    }

    /** Notes that a new process has started there, which ends the measurement. */
    void back(int member, long now) {
        Gone victim = gone.remove(member);
        if (victim != null && !completes(member, victim, now)) {
            cutShort(victim, now);
        }
    }

    private void cutShort(Gone victim, long now) {
        all.unfinished(now - victim.at);
        if (victim.told.isEmpty()) {
            first.unfinished(now - victim.at);
        }
    }

    /** Notes that a member reports another as failed. */
    void failed(int observer, int subject, long now) {
        Gone victim = gone.get(subject);
        if (victim == null) {
            return;
        }
        if (victim.told.isEmpty()) {
            first.finished(now - victim.at);
        }
        victim.told.set(observer);
        victim.lastTold = now;
    }

    /** Looks whether all that are well have noticed those that are gone. */
    void look(long now) {
        gone.entrySet().removeIf(victim -> completes(victim.getKey(), victim.getValue(), now));
    }

    private boolean completes(int member, Gone victim, long now) {
        boolean complete = !victim.told.isEmpty() && noticedByAll(member, victim, now);
        if (complete) {
            all.finished(victim.lastTold - victim.at);
        }
        return complete;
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

    /** Ends all measurements, and puts them into a result. */
    void report(Measurements measured, long now) {
        look(now);
        gone.values().forEach(victim -> cutShort(victim, now));
        measured.put("undetected", gone.size());
        measured.spread("detection-first", first);
        measured.spread("detection-all", all);
    }
}
