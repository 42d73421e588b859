package dev.hearsay.experiment.run;

import java.util.Arrays;
import java.util.List;

/**
 * All values of one kind that a run has measured, in ascending order.
 *
 * @param values at most {@value #MAX_VALUES}; further ones are left out
 */
public record Samples(List<Double> values) {
    /** Most values that are kept of one kind. */
    public static final int MAX_VALUES = 1_000_000;

    /** Sorts the values. */
    public Samples {
        double[] sorted =
                values.stream().mapToDouble(Double::doubleValue).sorted().toArray();
        values = Arrays.stream(sorted).boxed().toList();
    }

    /** Returns how many there are. */
    public int size() {
        return values.size();
    }

    /** Returns the mean. There must be values. */
    public double mean() {
        return values.stream().mapToDouble(Double::doubleValue).sum() / values.size();
    }

    /** Returns the quantile for a share from 0 to 1, by nearest rank. There must be values. */
    public double quantile(double share) {
        int rank = (int) Math.ceil(share * values.size());
        return values.get(Math.max(0, rank - 1));
    }

    /** Returns one of the {@link Metric#QUANTILES}. */
    double figure(String quantile) {
        return switch (quantile) {
            case "mean" -> mean();
            case "p50" -> quantile(0.50);
            case "p99" -> quantile(0.99);
            case "max" -> quantile(1);
            default -> throw new IllegalArgumentException("there is no quantile '" + quantile + "'");
        };
    }
}
