package dev.hearsay.core.membership;

import dev.hearsay.core.Address;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may become a member, beyond the rules of the protocol. The methods are called during a turn, so they must
 * be quick and must not call the node.
 */
public interface AdmissionCheck {
    /** Admits any member from any address. */
    AdmissionCheck ANYBODY = new AdmissionCheck() {};

    /**
     * Returns why this claim to be alive is refused, or null to accept it (memberlist {@code AliveDelegate}). Called
     * for new members and for known ones that come back or change, never for this node.
     */
    default @Nullable String refuse(MemberClaim claim) {
        return null;
    }

    /**
     * Returns why the member list of a join's other side is refused, or null to merge it (memberlist
     * {@code MergeDelegate}).
     */
    default @Nullable String refuseMerge(List<MemberClaim> claims) {
        return null;
    }

    /** Returns whether this node may send to an address that a packet names (memberlist {@code CIDRsAllowed}). */
    default boolean reaches(Address address) {
        return true;
    }
}
