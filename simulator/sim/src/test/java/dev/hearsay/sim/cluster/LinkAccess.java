package dev.hearsay.sim.cluster;

import dev.hearsay.api.Cluster;
import dev.hearsay.node.link.Connection;
import dev.hearsay.sim.SimNode;
import dev.hearsay.wire.Capability;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.function.IntPredicate;

/** Lets the node's tests reach the simulated links, which the fixture hides from applications. */
public final class LinkAccess {
    private LinkAccess() {}

    /** Sees each chunk as it is written. A change of its bytes reaches the receiver. */
    public interface Tap {
        void written(SimNode from, SimNode to, ByteBuffer chunk);
    }

    /** Replaces the fixture's tap. */
    public static void tap(SimulatedClusters clusters, Tap tap) {
        clusters.tap = tap::written;
    }

    /** Makes some members announce no tunnels. The predicate is asked at each start. */
    public static SimulatedClustersBuilder withoutTunnels(SimulatedClustersBuilder builder, IntPredicate members) {
        builder.withheld = node -> members.test(node) ? Set.of(Capability.TUNNELS) : Set.of();
        return builder;
    }

    /** Makes some members announce no notices that they are busy, like those of 0.10.0. */
    public static SimulatedClustersBuilder withoutBusyNotices(SimulatedClustersBuilder builder, IntPredicate members) {
        builder.withheld = node -> members.test(node) ? Set.of(Capability.BUSY_NOTICES) : Set.of();
        return builder;
    }

    /** Makes all members announce no links, so that shared state takes streams. */
    public static SimulatedClustersBuilder withoutLinks(SimulatedClustersBuilder builder) {
        builder.withheld = node -> Set.of(Capability.LINKS);
        return builder;
    }

    /** Makes some members announce nothing that concerns the member list, like Serf's agents. */
    public static SimulatedClustersBuilder playSerf(SimulatedClustersBuilder builder, IntPredicate members) {
        Set<Capability> unknown =
                Set.of(Capability.GUARDS, Capability.DIFFERENCES, Capability.COMPACT_ACKS, Capability.WAVES);
        builder.withheld = node -> members.test(node) ? unknown : Set.of();
        return builder;
    }

    /** Makes some members distrust relays, as if their certificates bound names. The predicate is asked at each start. */
    public static SimulatedClustersBuilder bindNames(SimulatedClustersBuilder builder, IntPredicate members) {
        builder.bindsNames = members;
        return builder;
    }

    /** Gives a member an incoming connection, and returns the member's end. */
    public static Connection.Listener accept(Cluster member, Connection connection) {
        return ((VirtualCluster) member).accept(connection);
    }
}
