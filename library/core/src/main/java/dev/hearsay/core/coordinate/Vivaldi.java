package dev.hearsay.core.coordinate;

import dev.hearsay.core.Prng;
import java.util.Arrays;

/**
 * Keeps the coordinate of one node: each measured round trip pulls it towards the other's or pushes it away, like a
 * spring, and more strongly the smaller the other's error is (Dabek et al., "Vivaldi: A Decentralized Network
 * Coordinate System", SIGCOMM 2004, figure 3 and section 5.4 on heights). The filter, the adjustment and the gravity,
 * and every constant without another source, are those of Serf's coordinate client.
 *
 * <p>Not thread-safe. Equal seeds and equal observations give equal coordinates.
 */
public final class Vivaldi {
    /** Longest round trip that is believed: nanoseconds. Serf's {@code maxRTT}. */
    public static final long MAX_ROUND_TRIP_NANOS = 10_000_000_000L;

    /**
     * The greatest distance from the origin that another member may claim, in seconds, height and adjustment included.
     * Serf accepts every finite number. An honest member stays within a few of the longest round trips. A dishonest one
     * could throw its neighbours so far away that gravity overshoots.
     */
    public static final double FARTHEST = 100;

    /** How much an observation counts for the error: Vivaldi's c_e. */
    private static final double ERROR_WEIGHT = 0.25;

    /** How far an observation moves the point: Vivaldi's c_c. */
    private static final double MOVE_WEIGHT = 0.25;

    /** How many observations the adjustment is the mean of (Lee et al., "On Suitability of Euclidean Embedding", 2010). */
    private static final int ADJUSTMENT_WINDOW = 20;

    /** At this many seconds from the origin, gravity pulls by one second (Ledlie et al. 2007: rho). */
    private static final double GRAVITY_RHO = 150;

    /** Smaller times and distances, in seconds, count as zero. It is also the least sum of two errors. */
    private static final double NOTHING = 1.0e-6;

    private static final double NANOS = 1.0e9;

    private final Prng prng;
    private final Coordinate origin;
    private final LatencyFilter filter = new LatencyFilter();

    /** By how many seconds the last observations exceeded the raw distance. */
    private final double[] misses = new double[ADJUSTMENT_WINDOW];

    private int nextMiss;
    private Coordinate own;
    private int resets;

    /** Starts at the origin, with the greatest error. */
    public Vivaldi(Prng prng) {
        this(prng, Coordinate.ORIGIN);
    }

    /** Begins at that coordinate, in a space of as many dimensions. */
    public Vivaldi(Prng prng, Coordinate start) {
        this.prng = prng;
        this.own = start;
        this.origin = start.compatible(Coordinate.ORIGIN)
                ? Coordinate.ORIGIN
                : new Coordinate(new double[start.dimensions()], Coordinate.MAX_ERROR, 0, Coordinate.MIN_HEIGHT);
    }

    /** Returns this node's coordinate. */
    public Coordinate own() {
        return own;
    }

    /** Returns how often the coordinate stopped being finite and was reset. */
    public int resets() {
        return resets;
    }

    /**
     * Moves the coordinate by the round trip of a ping and the coordinate in its ack.
     *
     * @param member its name
     * @param nanos the round trip
     * @return false if the observation was not taken: the round trip is negative or longer than
     *     {@link #MAX_ROUND_TRIP_NANOS}, or the other's coordinate has another number of dimensions, is not finite, has
     *     a negative error or height, or is farther than {@link #FARTHEST}
     */
    public boolean observe(String member, Coordinate other, long nanos) {
        if (!own.compatible(other) || !believable(other) || nanos < 0 || nanos > MAX_ROUND_TRIP_NANOS) {
            return false;
        }
        double seconds = filter.median(member, nanos) / NANOS;
        spring(other, seconds);
        adjust(other, seconds);
        double away = origin.distance(own) / GRAVITY_RHO;
        own = pushed(origin, -away * away, own.error());
        if (!own.valid()) {
            resets++;
            own = origin;
            // They are not finite either, and would spoil the next twenty.
            Arrays.fill(misses, 0);
        }
        return true;
    }

    /** Forgets the round trips to a member. */
    public void forget(String member) {
        filter.forget(member);
    }

    private boolean believable(Coordinate other) {
        return other.valid()
                && other.error() >= 0
                && other.height() >= 0
                && origin.rawDistance(other) + Math.abs(other.adjustment()) <= FARTHEST;
    }

    private void spring(Coordinate other, double seconds) {
        double distance = own.distance(other);
        double measured = Math.max(seconds, NOTHING);
        double wrong = Math.abs(distance - measured) / measured;
        double weight = own.error() / Math.max(own.error() + other.error(), NOTHING);
        double error = ERROR_WEIGHT * weight * wrong + own.error() * (1 - ERROR_WEIGHT * weight);
        own = pushed(other, MOVE_WEIGHT * weight * (measured - distance), Math.min(error, Coordinate.MAX_ERROR));
    }

    private void adjust(Coordinate other, double seconds) {
        misses[nextMiss] = seconds - own.rawDistance(other);
        nextMiss = (nextMiss + 1) % ADJUSTMENT_WINDOW;
        double sum = 0;
        for (double miss : misses) {
            sum += miss;
        }
        // Half of the mean: the other adds the other half.
        own = own.adjusted(sum / (2 * ADJUSTMENT_WINDOW));
    }

    /**
     * Returns this node's coordinate, pushed {@code force} seconds away from the other, or towards it if that is
     * negative.
     */
    private Coordinate pushed(Coordinate other, double force, double error) {
        double[] direction = new double[own.dimensions()];
        for (int i = 0; i < direction.length; i++) {
            direction[i] = own.at(i) - other.at(i);
        }
        double apart = length(direction);
        double height = own.height();
        if (apart > NOTHING) {
            height = Math.max((height + other.height()) * force / apart + height, Coordinate.MIN_HEIGHT);
            scale(direction, 1 / apart);
        } else {
            anyDirection(direction);
        }
        for (int i = 0; i < direction.length; i++) {
            direction[i] = own.at(i) + direction[i] * force;
        }
        return new Coordinate(direction, error, own.adjustment(), height);
    }

    /** Picks a random direction in which two members at the same point move apart. */
    private void anyDirection(double[] direction) {
        for (int i = 0; i < direction.length; i++) {
            // From -0.5 to 0.5, of integers: the same on every JVM and in a browser.
            direction[i] = prng.nextInt() * 0x1p-32;
        }
        double length = length(direction);
        if (length > NOTHING) {
            scale(direction, 1 / length);
        } else {
            direction[0] = 1;
        }
    }

    private static void scale(double[] vector, double factor) {
        for (int i = 0; i < vector.length; i++) {
            vector[i] *= factor;
        }
    }

    private static double length(double[] vector) {
        double squares = 0;
        for (double part : vector) {
            squares += part * part;
        }
        return Math.sqrt(squares);
    }
}
