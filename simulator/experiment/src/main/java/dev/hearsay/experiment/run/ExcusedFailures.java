package dev.hearsay.experiment.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Members that were told failed while they ran, but were not well: whoever told it is excused, and the result says why. */
final class ExcusedFailures {
    /** So many members are named; of the others the number is told. */
    static final int MOST_NAMED = 5;

    private final Map<Integer, String> reasons = new TreeMap<>();
    private long times;

    /** Somebody told that member failed. */
    void add(int member, String why) {
        reasons.putIfAbsent(member, why);
        times++;
    }

    /** How often anybody told any of them failed. */
    long times() {
        return times;
    }

    /** For a person, behind a number: {@code , and 99 excused: n7 (stood still)}. Empty if there are none. */
    String text() {
        if (reasons.isEmpty()) {
            return "";
        }
        List<String> named = new ArrayList<>();
        reasons.forEach((member, why) -> {
            if (named.size() < MOST_NAMED) {
                named.add("n" + member + " (" + why + ")");
            }
        });
        int more = reasons.size() - named.size();
        return ", and " + times + " excused: " + String.join(", ", named) + (more == 0 ? "" : " and " + more + " more");
    }
}
