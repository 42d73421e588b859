package dev.hearsay.experiment.compare;

/**
 * What a test says about two samples, before all tests are judged together.
 *
 * @param test its name
 * @param p two-sided: how likely a difference as great as this is, or a greater one, if nothing changed
 * @param attainable the least p that so many values, with the ties they have, can give
 * @param direction 1 if the second sample is above, -1 if below, 0 if neither
 * @param shift by how much the second is above the first (Hodges and Lehmann 1963)
 * @param low lower end of the 95 % confidence interval of the shift; minus infinity if there are too few values
 * @param high its upper end
 */
record Judgement(String test, double p, double attainable, int direction, double shift, double low, double high) {
    /** The probability in each tail outside the confidence interval. */
    static final double TAIL = 0.025;

    /** Takes the shift from the pairs. Its interval skips that many at each end, or is unbounded if that is negative. */
    static Judgement of(String test, double p, double attainable, int direction, OrderedPairs pairs, long skipped) {
        double low = skipped < 0 ? Double.NEGATIVE_INFINITY : pairs.kth(skipped + 1);
        double high = skipped < 0 ? Double.POSITIVE_INFINITY : pairs.kth(pairs.size() - skipped);
        return new Judgement(test, p, attainable, direction, pairs.median(), low, high);
    }
}
