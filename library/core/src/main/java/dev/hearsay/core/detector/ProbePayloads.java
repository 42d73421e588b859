package dev.hearsay.core.detector;

import dev.hearsay.core.Address;
import dev.hearsay.core.Message;
import dev.hearsay.core.coordinate.Coordinate;
import dev.hearsay.core.coordinate.Coordinates;
import dev.hearsay.core.coordinate.FixedPoint;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.NodeContext;
import dev.hearsay.core.membership.Peers;
import java.util.function.LongSupplier;

/**
 * What pings and acks carry. Between members that announce compact acks, the ping leaves out the sender's name, which is
 * optional in memberlist, and the ack has a rounded coordinate and the sum of the shared state.
 *
 * <p>The missing name is also the request for a compact ack. So a member that has restarted as Serf gets Serf's payload
 * even before its new metadata is known.
 */
public final class ProbePayloads {
    private final NodeContext node;
    private final Coordinates coordinates;
    private final LongSupplier stateSum;

    public ProbePayloads(NodeContext node, Coordinates coordinates, LongSupplier stateSum) {
        this.node = node;
        this.coordinates = coordinates;
        this.stateSum = stateSum;
    }

    /** Returns the ping in the form that the target gets in a packet. */
    Message.Ping shorten(Message.Ping ping, Member target) {
        return compact(target) ? new Message.Ping(ping.sequence(), ping.target(), "", ping.sourceAddress()) : ping;
    }

    /** Returns the full answer to a ping. */
    Message.Ack ack(Message.Ping ping) {
        Coordinate own = coordinates.own();
        if (!asksForCompact(ping)) {
            return new Message.Ack(ping.sequence(), own);
        }
        return new Message.Ack(ping.sequence(), own == null ? null : FixedPoint.round(own), true, stateSum.getAsLong());
    }

    private boolean asksForCompact(Message.Ping ping) {
        Address address = ping.sourceAddress();
        Member pinger =
                address != null && ping.source().isEmpty() ? node.table().find(address) : null;
        return pinger != null && pinger.state().live() && compact(pinger);
    }

    private boolean compact(Member member) {
        return node.peers().can(member, Peers.Ability.COMPACT_ACKS);
    }
}
