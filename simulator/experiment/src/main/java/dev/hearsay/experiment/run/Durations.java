package dev.hearsay.experiment.run;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The measured times of one kind. Some measurements are cut short, as by the end of the run. Such an unfinished one lasts at
 * least as long as it was followed, and perhaps for ever. So each statistic lies between two bounds.
 */
final class Durations {
    private final List<Double> finished = new ArrayList<>();
    private final List<Double> unfinished = new ArrayList<>();

    void finished(long nanos) {
        add(finished, nanos);
    }

    void unfinished(long nanos) {
        add(unfinished, nanos);
    }

    private void add(List<Double> values, long nanos) {
        if (size() < Samples.MAX_VALUES) {
            values.add(nanos / 1e9);
        }
    }

    int size() {
        return finished.size() + unfinished.size();
    }

    int unfinishedCount() {
        return unfinished.size();
    }

    /** Returns the seconds, if each unfinished measurement ends at once. */
    Samples atLeast() {
        return new Samples(Stream.concat(finished.stream(), unfinished.stream()).toList());
    }

    /** Returns the seconds, if no unfinished measurement ever ends. */
    Samples atMost() {
        return new Samples(Stream.concat(finished.stream(), unfinished.stream().map(open -> Double.POSITIVE_INFINITY))
                .toList());
    }
}
