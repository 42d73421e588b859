package dev.hearsay.core.coordinate;

import java.util.Arrays;

/**
 * A position in a space in which distances are round trips, in seconds. It has a point in {@value #DIMENSIONS}
 * dimensions, a height, and an adjustment for whatever such a space cannot model. The height is the link from a machine
 * to the network's core, which every path takes. Immutable.
 */
public final class Coordinate {
    /** Dimensions of Serf's coordinates. */
    public static final int DIMENSIONS = 8;

    /** The error of a member that has measured nothing yet. Serf's {@code VivaldiErrorMax}. */
    public static final double MAX_ERROR = 1.5;

    /** The least height in seconds, as no machine is right at the core. Serf's {@code HeightMin}. */
    public static final double MIN_HEIGHT = 1.0e-5;

    /** Where every member begins. */
    public static final Coordinate ORIGIN = new Coordinate(new double[DIMENSIONS], MAX_ERROR, 0, MIN_HEIGHT);

    private static final double NANOS = 1.0e9;

    private final double[] vector;
    private final double error;
    private final double adjustment;
    private final double height;

    /** Keeps the vector, which nobody may change afterwards. */
    Coordinate(double[] vector, double error, double adjustment, double height) {
        this.vector = vector;
        this.error = error;
        this.adjustment = adjustment;
        this.height = height;
    }

    /**
     * Makes a coordinate; the vector is copied.
     *
     * @param vector of any number of dimensions, seconds
     * @param error the member's own estimate of its relative error, from 0 (certain) to {@value #MAX_ERROR}
     * @param adjustment added to distances, seconds; may be negative
     * @param height seconds
     */
    public static Coordinate of(double[] vector, double error, double adjustment, double height) {
        return new Coordinate(vector.clone(), error, adjustment, height);
    }

    /** Returns how many dimensions the point has. */
    public int dimensions() {
        return vector.length;
    }

    /** Returns the point's position in that dimension, in seconds. */
    public double at(int dimension) {
        return vector[dimension];
    }

    /** Returns a copy of the point, in seconds. */
    public double[] vector() {
        return vector.clone();
    }

    /** Returns the relative error, as the member itself estimates it. */
    public double error() {
        return error;
    }

    /** Returns the seconds that are added to distances. */
    public double adjustment() {
        return adjustment;
    }

    /** Returns the height above the point, in seconds. */
    public double height() {
        return height;
    }

    /** Returns a copy with another adjustment. */
    Coordinate adjusted(double seconds) {
        return new Coordinate(vector, error, seconds, height);
    }

    /** Returns whether all its numbers are finite; others come only from broken or hostile members. */
    public boolean valid() {
        double sum = error + adjustment + height;
        for (double part : vector) {
            sum += part;
        }
        // Infinities and NaN survive every addition.
        return !Double.isNaN(sum) && !Double.isInfinite(sum);
    }

    /** Returns whether both have the same dimensions, so that they have a distance. */
    public boolean compatible(Coordinate other) {
        return vector.length == other.vector.length;
    }

    /** Estimates the round trip between two members: 0 or more nanoseconds. Both must be {@link #compatible}. */
    public long distanceNanos(Coordinate other) {
        return (long) (distance(other) * NANOS);
    }

    /** Estimates the round trip in seconds. */
    double distance(Coordinate other) {
        double raw = rawDistance(other);
        double adjusted = raw + adjustment + other.adjustment;
        return adjusted > 0 ? adjusted : raw;
    }

    /** Returns the distance without the adjustments, in seconds. */
    double rawDistance(Coordinate other) {
        double squares = 0;
        for (int i = 0; i < vector.length; i++) {
            double apart = vector[i] - other.vector[i];
            squares += apart * apart;
        }
        return Math.sqrt(squares) + height + other.height;
    }

    @Override
    public boolean equals(Object object) {
        return object instanceof Coordinate other
                && Arrays.equals(vector, other.vector)
                && Double.compare(error, other.error) == 0
                && Double.compare(adjustment, other.adjustment) == 0
                && Double.compare(height, other.height) == 0;
    }

    @Override
    public int hashCode() {
        // The simulator's traces depend on the value.
        int hash = 31 + Double.hashCode(Arrays.hashCode(vector));
        hash = 31 * hash + Double.hashCode(error);
        hash = 31 * hash + Double.hashCode(adjustment);
        return 31 * hash + Double.hashCode(height);
    }

    /** The point, the height and the error, in milliseconds. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("(");
        for (double part : vector) {
            text.append(text.length() == 1 ? "" : ", ").append(part * 1000);
        }
        return text.append(") ms, height ")
                .append(height * 1000)
                .append(" ms, error ")
                .append(error)
                .toString();
    }
}
