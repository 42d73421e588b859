package dev.hearsay.experiment.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Running members that were reported as failed while they were not healthy. Such reports are excused, and the result
 * says why.
 */
final class ExcusedFailures {
    /** This many members are named, and the rest only counted. */
    static final int MAX_NAMED = 5;

    private final Map<Integer, String> reasons = new TreeMap<>();
    private long times;

    /** Counts a report that this member has failed. */
    void add(int member, String why) {
        reasons.putIfAbsent(member, why);
        times++;
    }

    /** Returns how often any of them was reported as failed. */
    long times() {
        return times;
    }

    /** Returns a suffix for a number, such as {@code , and 99 excused: n7 (stood still)}; empty if there are none. */
    String text() {
        if (reasons.isEmpty()) {
            return "";
        }
        List<String> named = new ArrayList<>();
        reasons.forEach((member, why) -> {
            if (named.size() < MAX_NAMED) {
                named.add("n" + member + " (" + why + ")");
            }
        });
        int more = reasons.size() - named.size();
        return ", and " + times + " excused: " + String.join(", ", named) + (more == 0 ? "" : " and " + more + " more");
    }
}
