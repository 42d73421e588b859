package dev.hearsay.sim;

import dev.hearsay.core.Bounds;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Assigns each member to a zone, such as a rack or a region. Networks within and between zones may differ from the
 * simulation's default. Immutable.
 *
 * <p>Zones have numbers from 0. {@link Simulation#network(int, int)} returns the network between two zones of a running
 * simulation.
 */
public final class Zones {
    /** The most zones. The table of networks grows with the square of their number. */
    public static final int MAX_ZONES = 256;

    /** No zones: everybody is in zone 0, on the network of the whole simulation. */
    static final Zones NONE = new Zones(1, new int[0], new LinkedHashMap<>());

    private final int count;
    private final int[] zoneOf;
    private final Map<Between, Network> networks;

    /** From one zone to another, or inside one. */
    private record Between(int from, int to) {}

    private Zones(int count, int[] zoneOf, Map<Between, Network> networks) {
        this.count = count;
        this.zoneOf = zoneOf;
        this.networks = networks;
    }

    /**
     * Creates zones from each member's zone number, in index order. The highest number decides the count.
     *
     * @throws IllegalArgumentException if there is no member, or a zone is not 0 to {@value #MAX_ZONES} - 1
     */
    public static Zones of(int... zoneOf) {
        if (zoneOf.length == 0) {
            throw new IllegalArgumentException("zones have no members: give the zone of each member");
        }
        int highest = 0;
        for (int zone : zoneOf) {
            highest = Math.max(highest, Bounds.range("zone", zone, 0, MAX_ZONES - 1));
        }
        return new Zones(highest + 1, zoneOf.clone(), new LinkedHashMap<>());
    }

    /**
     * Creates zones of these sizes and fills them in index order, starting with zone 0.
     *
     * @throws IllegalArgumentException if a size is below 1, or there are none, or more than {@value #MAX_ZONES}
     */
    public static Zones sizes(int... sizes) {
        Bounds.range("zones", sizes.length, 1, MAX_ZONES);
        int nodes = 0;
        for (int size : sizes) {
            if (size < 1 || size > SimulationBuilder.MAX_NODES - nodes) {
                throw new IllegalArgumentException(
                        "size " + size + " of a zone is out of range: must be 1 or more, and "
                                + SimulationBuilder.MAX_NODES + " at most in all");
            }
            nodes += size;
        }
        int[] zoneOf = new int[nodes];
        int from = 0;
        for (int zone = 0; zone < sizes.length; zone++) {
            Arrays.fill(zoneOf, from, from + sizes[zone], zone);
            from += sizes[zone];
        }
        return new Zones(sizes.length, zoneOf, new LinkedHashMap<>());
    }

    /** Returns a copy with this network inside each zone. */
    public Zones inside(Network network) {
        Zones next = this;
        for (int zone = 0; zone < count; zone++) {
            next = next.oneWay(zone, zone, network);
        }
        return next;
    }

    /** Returns a copy with this network between any two different zones. */
    public Zones across(Network network) {
        Map<Between, Network> all = new LinkedHashMap<>(networks);
        for (int from = 0; from < count; from++) {
            for (int to = 0; to < count; to++) {
                if (from != to) {
                    all.put(new Between(from, to), network);
                }
            }
        }
        return new Zones(count, zoneOf, all);
    }

    /**
     * Returns a copy with this network between two zones, in both directions. Pass one zone twice to set the network
     * inside it.
     */
    public Zones between(int one, int other, Network network) {
        return oneWay(one, other, network).oneWay(other, one, network);
    }

    /**
     * Returns a copy with this network from one zone to another.
     *
     * @throws IllegalArgumentException if there is no zone of that number
     */
    public Zones oneWay(int from, int to, Network network) {
        check("from", from);
        check("to", to);
        Map<Between, Network> all = new LinkedHashMap<>(networks);
        all.put(new Between(from, to), network);
        return new Zones(count, zoneOf, all);
    }

    /** Returns how many zones there are. */
    public int count() {
        return count;
    }

    /** Returns the number of members in all zones, or 0 if no zones were set. */
    public int members() {
        return zoneOf.length;
    }

    /** Returns the zone of the member with that index. */
    public int of(int node) {
        return zoneOf.length == 0 ? 0 : zoneOf[node];
    }

    /** Returns the initial network from one zone to another, or {@code otherwise} if none was set. */
    Network network(int from, int to, Network otherwise) {
        Network own = networks.get(new Between(from, to));
        return own == null ? otherwise : own;
    }

    void check(String field, int zone) {
        if (zone < 0 || zone >= count) {
            throw new IllegalArgumentException(field + " " + zone + " is not a zone: must be 0 to " + (count - 1));
        }
    }
}
