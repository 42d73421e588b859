package dev.hearsay.core.coordinate;

/**
 * Numbers as multiples of a power of two, in 16 bits: the form of a coordinate in a compact ack. All lengths of a coordinate
 * share one unit. Each is exact to one part in 32,000 of the longest, far below the noise of a round trip.
 *
 * @param exponent the unit is two to this power; -128 to 127
 */
public record FixedPoint(int exponent) {
    /** The highest bit of a count, below the sign. */
    private static final int TOP_BIT = 14;

    private static final int MANTISSA_BITS = 52;
    private static final int EXPONENT_BIAS = 1023;

    /** The unit of a coordinate's error, which is below 2. */
    public static final FixedPoint ERROR = new FixedPoint(-TOP_BIT);

    /** Returns the finest unit that holds the point, the height and the adjustment. */
    public static FixedPoint forLengths(Coordinate coordinate) {
        double longest = Math.max(Math.abs(coordinate.height()), Math.abs(coordinate.adjustment()));
        for (int i = 0; i < coordinate.dimensions(); i++) {
            longest = Math.max(longest, Math.abs(coordinate.at(i)));
        }
        int magnitude = (int) (Double.doubleToLongBits(longest) >> MANTISSA_BITS) - EXPONENT_BIAS;
        return new FixedPoint(Math.max(Byte.MIN_VALUE, Math.min(Byte.MAX_VALUE, magnitude - TOP_BIT)));
    }

    /** Returns the coordinate as a receiver will read it. Rounding it again changes nothing. */
    public static Coordinate round(Coordinate exact) {
        FixedPoint lengths = forLengths(exact);
        double[] vector = exact.vector();
        for (int i = 0; i < vector.length; i++) {
            vector[i] = lengths.nearest(vector[i]);
        }
        return new Coordinate(
                vector,
                ERROR.nearest(exact.error()),
                lengths.nearest(exact.adjustment()),
                lengths.nearest(exact.height()));
    }

    /** Returns the nearest count of units, within ±32,767. */
    public int count(double value) {
        return clamp((int) Math.floor(value / unit() + 0.5));
    }

    /** Returns the value of that many units, limited to ±32,767 units. */
    public double value(int count) {
        return clamp(count) * unit();
    }

    private double nearest(double value) {
        return value(count(value));
    }

    private double unit() {
        return Double.longBitsToDouble((long) (exponent + EXPONENT_BIAS) << MANTISSA_BITS);
    }

    private static int clamp(int count) {
        return Math.max(-Short.MAX_VALUE, Math.min(Short.MAX_VALUE, count));
    }
}
