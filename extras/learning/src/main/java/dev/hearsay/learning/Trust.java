package dev.hearsay.learning;

/**
 * What a member believes of its peers. A site with far more data than the others looks like a liar, so no choice suits
 * every cluster.
 */
public enum Trust {
    /** Outliers are clipped, and the largest weight is cut to the second largest. For sites of similar size, of which one may lie. */
    NONE,
    /** Outliers are clipped, and weights follow the samples that members report. The default. */
    SAMPLES,
    /** Nothing is clipped, and weights follow the samples, as with a server. One faulty member can ruin the model. */
    ALL
}
