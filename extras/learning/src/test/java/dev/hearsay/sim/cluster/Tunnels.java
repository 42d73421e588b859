package dev.hearsay.sim.cluster;

import dev.hearsay.wire.Capability;
import java.util.Set;

/** Reaches a setting that the fixture keeps to its package. */
public final class Tunnels {
    private Tunnels() {}

    /** Makes the members play a release without tunnels, so that no third member helps across a cut link. */
    public static SimulatedClustersBuilder withheldFrom(SimulatedClustersBuilder members) {
        members.withheld = node -> Set.of(Capability.TUNNELS);
        return members;
    }
}
