package dev.hearsay.core.membership;

import dev.hearsay.core.Address;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Keeps packets from connecting two clusters. Packets have no {@link Lineage}, and the former cluster of a moved host
 * still pings it by name. So no news goes with a stranger's ping or its ack. Once a push/pull has shown that cluster to
 * be another, its members get no answer, and declare the host failed.
 */
public final class Strangers {
    /** Beyond so many addresses, the oldest is forgotten. */
    private static final int MAX_FOREIGN = 4096;

    private final MemberTable table;
    private final Membership membership;
    private final Set<Address> foreign = new LinkedHashSet<>();

    Strangers(NodeContext node, Membership membership) {
        this.table = node.table();
        this.membership = membership;
    }

    /** Notes the members of a cluster that this node does not merge with. */
    public void onRefused(List<MemberClaim> claims) {
        for (MemberClaim claim : claims) {
            if (claim.state().live() && foreign.add(claim.address()) && foreign.size() > MAX_FOREIGN) {
                foreign.remove(foreign.iterator().next());
            }
        }
    }

    /** Takes back the refusal of all who have turned out to be members. They may fail before they send a packet. */
    public void onMerged() {
        foreign.removeIf(this::isLive);
    }

    /** Returns whether the address belongs to such a cluster. That ends when a member of this one is live there. */
    public boolean isForeign(Address address) {
        if (!foreign.isEmpty() && isLive(address)) {
            foreign.remove(address);
        }
        return !foreign.isEmpty() && foreign.contains(address);
    }

    private boolean isLive(Address address) {
        Member member = table.find(address);
        return member != null && member.claimed().live();
    }

    /** Returns whether an unlisted member has sent a packet that names this source, or none. A node without seeds takes any cluster that finds it. */
    public boolean isStranger(Address from, String source) {
        return membership.mergeRule().hasSeeds() && (source.isEmpty() ? table.find(from) : table.find(source)) == null;
    }
}
