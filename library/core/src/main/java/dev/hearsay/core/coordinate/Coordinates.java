package dev.hearsay.core.coordinate;

import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Prng;
import dev.hearsay.core.membership.Member;
import org.jspecify.annotations.Nullable;

/** This node's network coordinate, and those of the members that have answered its pings. */
public final class Coordinates {
    /** Most coordinates that are remembered. Beyond that, the member that answered longest ago is forgotten. */
    public static final int MAX_KNOWN = 1 << 14;

    private final @Nullable Vivaldi vivaldi;
    private final Counters counters;
    private final KnownCoordinates known = new KnownCoordinates(MAX_KNOWN);

    /** Creates a node's coordinates. A node that takes no part has none, and ignores those of others. */
    public Coordinates(boolean takesPart, Counters counters, Prng random) {
        this.vivaldi = takesPart ? new Vivaldi(random) : null;
        this.counters = counters;
    }

    /** Returns this node's coordinate; null if it takes no part. */
    public @Nullable Coordinate own() {
        return vivaldi == null ? null : vivaldi.own();
    }

    /** Returns how often this node's coordinate became invalid and was reset. */
    public int resets() {
        return vivaldi == null ? 0 : vivaldi.resets();
    }

    /** Returns the coordinate in that member's last ack; null if there was none. */
    public @Nullable Coordinate of(String member) {
        return known.get(member);
    }

    /** Takes the coordinate and the round trip of a member's direct ack. */
    public void observe(Member from, @Nullable Coordinate said, long nanos) {
        if (vivaldi == null || said == null) {
            return;
        }
        if (!vivaldi.observe(from.name(), said, nanos)) {
            counters.count(Counter.COORDINATES_REJECTED);
            return;
        }
        String forgotten = known.put(from.name(), said);
        if (forgotten != null) {
            vivaldi.forget(forgotten);
        }
    }

    /** Drops a member's coordinate and round trips. */
    public void forget(String member) {
        if (vivaldi != null) {
            known.remove(member);
            vivaldi.forget(member);
        }
    }

    /**
     * Estimates the round trip from this node through one member to another, in nanoseconds; -1 if a coordinate is
     * missing.
     */
    public long detourNanos(String over, String to) {
        Coordinate own = own();
        Coordinate middle = of(over);
        Coordinate end = of(to);
        if (own == null || middle == null || end == null) {
            return -1;
        }
        return own.distanceNanos(middle) + middle.distanceNanos(end);
    }
}
