package dev.hearsay.core.membership;

import dev.hearsay.core.Address;
import dev.hearsay.core.Event;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells this node's cluster from others that share its key and label.
 *
 * <p>An address proves nothing, because addresses are reused. A list of members belongs to this cluster if it has a
 * member that this node knows by the same name and address. Members that have failed or left count, so a side that was
 * replaced member by member is recognized by its predecessors.
 *
 * <p>Two sides that both name datacenters, and have none in common, never merge.
 *
 * <p>A member that has left names no datacenter, but a failed one does, because it may run beyond a split. A member's
 * own earlier record does not keep it out, unless it brings other members of its new datacenter.
 */
public final class ClusterBoundary {
    private final NodeContext node;
    private final MemberTable table;
    private final Peers peers;
    private final Map<String, Address> remembered = new HashMap<>();

    ClusterBoundary(NodeContext node) {
        this.node = node;
        this.table = node.table();
        this.peers = node.peers();
    }

    /** Adds a member that an earlier process of this node knew. */
    public void remember(String name, Address address) {
        remembered.put(name, address);
    }

    /** Returns whether the other side's list has a member of this cluster. */
    public boolean sharesMember(List<MemberClaim> claims) {
        for (MemberClaim claim : claims) {
            Member known = table.find(claim.node());
            if (Objects.equals(claim.address(), remembered.get(claim.node()))
                    || (known != null && isAbout(claim, known))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether the list is that of a lone node without shared state at a remembered address, such as a renamed
     * member. It brings neither a cluster nor data, so a snapshot leads to it.
     */
    public boolean isEmptySuccessor(List<MemberClaim> claims) {
        return claims.size() == 1
                && remembered.containsValue(claims.get(0).address())
                && !peers.can(new Member(claims.get(0), false, 0), Peers.Ability.STATE);
    }

    /** Returns the refusal if these members belong to another datacenter, otherwise null. */
    public Event.@Nullable MergeRefused checkDatacenter(List<MemberClaim> claims) {
        Set<String> theirs = new HashSet<>();
        MemberClaim foreign = null;
        int naming = 0;
        for (MemberClaim claim : claims) {
            String datacenter = peers.datacenter(claim.meta());
            if (datacenter.isEmpty() || claim.state() == MemberState.LEFT) {
                continue;
            }
            Member known = table.find(claim.node());
            if (known != null
                    && known.state() != MemberState.LEFT
                    && datacenter.equals(peers.datacenter(known.meta()))) {
                return null;
            }
            if (known == null || !node.isSelf(known) || !isAbout(claim, known)) {
                naming++;
                foreign = theirs.add(datacenter) ? claim : foreign;
            }
        }
        if (foreign == null) {
            return null;
        }
        String ours = "";
        for (int i = 0; i < table.size(); i++) {
            Member member = table.at(i);
            if (member.state() == MemberState.LEFT || (naming == 1 && isAbout(foreign, member))) {
                continue;
            }
            String datacenter = peers.datacenter(member.meta());
            if (theirs.contains(datacenter)) {
                return null;
            }
            ours = ours.isEmpty() ? datacenter : ours;
        }
        if (ours.isEmpty()) {
            return null;
        }
        return new Event.MergeRefused(
                foreign.node(),
                foreign.address(),
                "member '" + foreign.node() + "' is part of the wrong datacenter '" + peers.datacenter(foreign.meta())
                        + "', not of '" + ours + "'");
    }

    private static boolean isAbout(MemberClaim claim, Member member) {
        return claim.node().equals(member.name()) && claim.address().equals(member.address());
    }
}
