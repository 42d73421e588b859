package dev.hearsay.core.state.spread;

import dev.hearsay.core.Address;
import dev.hearsay.core.Message;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.NodeContext;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Knows whose packets come from an address. A packet about shared state does not name its sender, and behind NAT or on a
 * host with several addresses it need not come from the advertised one.
 *
 * <p>A ping that names this node carries its sender's advertised address. And only the member that a ping names answers it.
 * So one ping tells both ends where the other's packets come from.
 */
public final class PacketSources {
    private final NodeContext node;

    /** The advertised addresses by source, where the two differ. A member has at most one source. */
    private final Map<Address, Address> advertised = new LinkedHashMap<>();

    /** The address of the member whose ack is awaited. */
    private @Nullable Address pinged;

    private int sequence;

    PacketSources(NodeContext node) {
        this.node = node;
    }

    /** Returns the advertised address of whoever sends from there, as far as it is known. */
    public Address sender(Address source) {
        return advertised.isEmpty() ? source : advertised.getOrDefault(source, source);
    }

    /** Pings a member that has not answered, in case either end takes the other for a stranger. */
    public void introduce(Member member, Outbox out) {
        Member self = node.table().find(node.name());
        if (self != null) {
            pinged = member.address();
            sequence = node.random().nextInt();
            out.send(pinged, new Message.Ping(sequence, member.name(), self.name(), self.address()));
        }
    }

    public void onPing(Address from, Message.Ping ping) {
        Address claimed = ping.sourceAddress();
        if (claimed == null || claimed.equals(sender(from)) || !ping.target().equals(node.name())) {
            return;
        }
        Member member = node.table().find(claimed);
        if (member != null && (ping.source().isEmpty() || ping.source().equals(member.name()))) {
            learn(from, claimed);
        } else {
            // A stranger has that source now.
            advertised.remove(from);
        }
    }

    /** Returns false if the ack is for another ping. */
    public boolean onAck(Address from, Message.Ack ack) {
        if (pinged == null || ack.sequence() != sequence) {
            return false;
        }
        learn(from, pinged);
        pinged = null;
        return true;
    }

    private void learn(Address source, Address address) {
        advertised.remove(source);
        advertised
                .values()
                .removeIf(each -> each.equals(address) || node.table().find(each) == null);
        if (!source.equals(address)) {
            advertised.put(source, address);
        }
    }
}
