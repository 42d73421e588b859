package dev.hearsay.experiment.sweep;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.hipparchus.distribution.continuous.TDistribution;
import org.hipparchus.stat.StatUtils;
import org.hipparchus.stat.descriptive.rank.Percentile;
import org.hipparchus.stat.descriptive.rank.Percentile.EstimationType;

/**
 * One metric over the runs of one point.
 *
 * @param n how many runs measured it
 * @param mean of them
 * @param median of them
 * @param p5 the 5th percentile, interpolated between two values (Hyndman and Fan's type 7, as in R)
 * @param p95 the 95th percentile
 * @param low lower end of the 95 % confidence interval of the mean, by Student's t; the mean itself if n is 1
 * @param high its upper end
 */
public record Summary(int n, double mean, double median, double p5, double p95, double low, double high) {
    private static final double TWO_SIDED_95 = 0.975;

    /** Summarizes a metric; empty if no run measured it. */
    public static Optional<Summary> of(String metric, List<Row> rows) {
        double[] values = rows.stream()
                .map(row -> row.metrics().get(metric))
                .filter(Objects::nonNull)
                .mapToDouble(Double::doubleValue)
                .toArray();
        return values.length == 0 ? Optional.empty() : Optional.of(of(values));
    }

    /** Summarizes at least one value. */
    static Summary of(double[] values) {
        Percentile percentile = new Percentile().withEstimationType(EstimationType.R_7);
        percentile.setData(values);
        double mean = StatUtils.mean(values);
        double half = 0;
        if (values.length > 1) {
            double error = Math.sqrt(StatUtils.variance(values) / values.length);
            half = new TDistribution(values.length - 1.0).inverseCumulativeProbability(TWO_SIDED_95) * error;
        }
        return new Summary(
                values.length,
                mean,
                percentile.evaluate(50),
                percentile.evaluate(5),
                percentile.evaluate(95),
                mean - half,
                mean + half);
    }
}
