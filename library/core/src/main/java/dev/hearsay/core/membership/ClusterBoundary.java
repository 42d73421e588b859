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
 * <p>Two sides that both name datacenters, and have none in common, never merge. Releases before 0.4 announce no
 * datacenter, so their pools may be mixed. A member that was known before it announced one therefore stays.
 */
public final class ClusterBoundary {
    private final MemberTable table;
    private final Peers peers;
    private final Map<String, Address> remembered = new HashMap<>();

    ClusterBoundary(NodeContext node) {
        this.table = node.table();
        this.peers = node.peers();
    }

    /** Adds a member that an earlier process of this node knew. */
    public void remember(String name, Address address) {
        remembered.put(name, address);
    }

    /** Returns whether the other side's list has a member of this cluster. */
    public boolean sharesMember(List<Claim> claims) {
        for (Claim claim : claims) {
            Member known = table.find(claim.node());
            if (isRemembered(claim) || (known != null && known.address().equals(claim.address()))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether the list is that of a lone node without shared state at a remembered address, such as a renamed
     * member. It brings neither a cluster nor data, so a snapshot leads to it as in earlier releases.
     */
    public boolean isEmptySuccessor(List<Claim> claims) {
        return claims.size() == 1
                && remembered.containsValue(claims.get(0).address())
                && !peers.can(new Member(claims.get(0), false, 0), Peers.Ability.STATE);
    }

    /** Returns the refusal if these members belong to another datacenter, otherwise null. */
    public Event.@Nullable MergeRefused checkDatacenter(List<Claim> claims) {
        Set<String> theirs = new HashSet<>();
        Claim foreign = null;
        for (Claim claim : claims) {
            String datacenter = peers.datacenter(claim.meta());
            if (!datacenter.isEmpty() && theirs.add(datacenter)) {
                foreign = claim;
            }
        }
        if (foreign == null) {
            return null;
        }
        String ours = "";
        for (int i = 0; i < table.size(); i++) {
            String datacenter = peers.datacenter(table.at(i).meta());
            if (theirs.contains(datacenter)) {
                return null;
            }
            ours = ours.isEmpty() ? datacenter : ours;
        }
        if (ours.isEmpty() || claims.stream().anyMatch(this::predatesDatacenters)) {
            return null;
        }
        return new Event.MergeRefused(
                foreign.node(),
                foreign.address(),
                "member '" + foreign.node() + "' is part of the wrong datacenter '" + peers.datacenter(foreign.meta())
                        + "', not of '" + ours + "'");
    }

    /** Returns whether one side knows the member from a time when it announced no datacenter, or may have. */
    private boolean predatesDatacenters(Claim claim) {
        Member known = table.find(claim.node());
        return known == null
                ? isRemembered(claim)
                : peers.datacenter(known.meta()).isEmpty()
                        != peers.datacenter(claim.meta()).isEmpty();
    }

    private boolean isRemembered(Claim claim) {
        return Objects.equals(claim.address(), remembered.get(claim.node()));
    }
}
