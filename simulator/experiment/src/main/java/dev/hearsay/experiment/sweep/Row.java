package dev.hearsay.experiment.sweep;

import dev.hearsay.experiment.run.RunResult;
import dev.hearsay.experiment.run.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a sweep keeps of one run: metrics, but no series.
 *
 * @param point index in the grid
 * @param seed of everything random
 * @param traceHash of the run, in hexadecimal; empty if it ended in an error
 * @param members how many there were
 * @param seconds of virtual time that passed
 * @param metrics figures by name, those that could be measured and are finite
 * @param unmet expectations of the scenario that did not come true, with what was seen instead
 * @param failure the invariant that broke, or the error that ended the run; empty if neither
 */
public record Row(
        int point,
        long seed,
        String traceHash,
        int members,
        double seconds,
        SortedMap<String, Double> metrics,
        List<String> unmet,
        String failure) {
    /** Most characters of a failure or an unmet expectation that are kept. */
    public static final int MAX_TEXT = 400;

    /** Copies the collections. */
    public Row {
        metrics = Collections.unmodifiableSortedMap(new TreeMap<>(metrics));
        unmet = unmet.stream().map(Row::cut).toList();
        failure = cut(failure);
    }

    /** Returns the row of a run that has ended, normally or at a broken invariant. */
    public static Row of(Run run, RunResult result) {
        SortedMap<String, Double> metrics = new TreeMap<>();
        for (Map.Entry<String, Double> metric : result.metrics().entrySet()) {
            if (Double.isFinite(metric.getValue())) {
                metrics.put(metric.getKey(), metric.getValue());
            }
        }
        List<String> unmet = new ArrayList<>();
        for (Verdict verdict : result.verdicts()) {
            if (!verdict.met()) {
                unmet.add(verdict.expectation() + " (" + verdict.seen() + ")");
            }
        }
        return new Row(
                run.point().index(),
                run.seed(),
                result.traceHash(),
                result.members(),
                result.seconds(),
                metrics,
                unmet,
                result.violation().orElse(""));
    }

    /** Returns the row of a run that has thrown. That is reported like a broken invariant, and the other runs go on. */
    static Row of(Run run, RuntimeException error) {
        return new Row(run.point().index(), run.seed(), "", 0, 0, new TreeMap<>(), List.of(), "error: " + error);
    }

    /** Returns whether nothing broke and everything expected came true. */
    public boolean passed() {
        return failure.isEmpty() && unmet.isEmpty();
    }

    /** Returns the {@link Run#key()} of its run. */
    String key() {
        return Run.key(point, seed);
    }

    /** Returns the rows that did not pass. */
    static List<Row> failed(List<Row> rows) {
        return rows.stream().filter(row -> !row.passed()).toList();
    }

    /** Keeps the first line, because an invariant's message goes on with the inputs that led to it. */
    private static String cut(String text) {
        String line = text.lines().findFirst().orElse("");
        return line.length() > MAX_TEXT ? line.substring(0, MAX_TEXT) + "..." : line;
    }
}
