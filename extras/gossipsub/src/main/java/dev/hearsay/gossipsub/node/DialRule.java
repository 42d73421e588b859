package dev.hearsay.gossipsub.node;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Address;
import dev.hearsay.core.membership.AllowList;
import dev.hearsay.core.membership.IpText;
import dev.hearsay.gossipsub.Multiaddr;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which learned addresses may be dialed. Without it, a stranger could aim this peer at the machine's own ports,
 * at its private network, or at a cloud's metadata service. Belongs to the loop.
 */
final class DialRule {
    /** From near to far. */
    private enum Scope {
        LOOPBACK,
        PRIVATE,
        PUBLIC
    }

    private final @Nullable AllowList allowed;
    private final boolean none;
    private final Set<Scope> seedScopes = EnumSet.noneOf(Scope.class);

    /** Takes the user's networks, or null if the seeds' kinds of address decide. */
    DialRule(@Nullable List<String> networks) {
        none = networks != null && networks.isEmpty();
        allowed = networks == null || none ? null : AllowList.of(networks);
    }

    /** Notes the IP address of one of the user's seeds. */
    void addSeed(Multiaddr address) {
        seedScopes.add(scope(address));
    }

    /** Returns whether an address that the peer at {@code source} has named may be dialed. */
    boolean allows(Multiaddr address, Multiaddr source) {
        return allowsSaved(address)
                && scope(address).compareTo(scope(source)) >= 0
                && (allowed != null || seedScopes.contains(scope(address)));
    }

    /** Returns whether an address of the user's address book or {@code /dnsaddr} seed may be dialed. */
    boolean allowsSaved(Multiaddr address) {
        // A name can resolve to anything, so it is looked up first.
        if (none || address.isName() || !address.isDialable()) {
            return false;
        }
        return allowed == null || allowed.contains(ip(address));
    }

    /** Returns whether the user has ruled out all learned addresses. */
    boolean allowsNone() {
        return none;
    }

    /** Converts an address that has no name. */
    static Address ip(Multiaddr address) {
        return Address.of(requireNonNull(IpText.parse(address.host())), address.port());
    }

    private static Scope scope(Multiaddr address) {
        if (address.isLoopback()) {
            return Scope.LOOPBACK;
        }
        return address.isPrivate() ? Scope.PRIVATE : Scope.PUBLIC;
    }
}
