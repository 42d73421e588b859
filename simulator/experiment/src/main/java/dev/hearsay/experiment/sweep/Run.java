package dev.hearsay.experiment.sweep;

/**
 * One thing that a sweep has to do.
 *
 * @param point where in the grid
 * @param seed of everything random
 */
public record Run(Point point, long seed) {
    /** Describes it for a person. */
    public String show() {
        return "seed " + seed + (point.parameters().isEmpty() ? "" : " at " + point.show());
    }

    /** Returns what tells this run from the others of its sweep. */
    String key() {
        return key(point.index(), seed);
    }

    static String key(int point, long seed) {
        return point + "/" + seed;
    }
}
