package dev.hearsay.gossipsub.router;

import dev.hearsay.gossipsub.PeerId;
import org.jspecify.annotations.Nullable;

/**
 * What the driver knows about a new neighbor.
 *
 * @param id who it is
 * @param version what was negotiated
 * @param outbound whether we dialed it. An attacker cannot make such connections, so each mesh keeps some
 * @param ip its address, or null if sharing that address is no reason for suspicion, as on loopback
 * @param role what the user said about it
 */
public record Contact(
        PeerId id,
        Version version,
        boolean outbound,
        @Nullable String ip,
        Role role) {

    /** How far a neighbor is trusted. */
    public enum Role {
        /** A stranger. */
        ORDINARY,
        /** The user named it as a seed, so the addresses it offers are believed. */
        SEED,
        /** It gets every message outside the mesh, whatever its score. Both sides must configure this. */
        DIRECT
    }
}
