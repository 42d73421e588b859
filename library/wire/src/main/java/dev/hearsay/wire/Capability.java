package dev.hearsay.wire;

import dev.hearsay.core.Config;
import dev.hearsay.core.membership.Peers;
import dev.hearsay.core.state.StateConfig;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/**
 * What a member can do that a member of Serf or memberlist cannot. A member announces it in the {@link Trailer} after
 * its tags. The order is that of the bits there: new ones are added at the end, and none is ever reused.
 */
public enum Capability {
    /**
     * It skips extension frames ({@code Message.Extension}) of versions and kinds it does not know, so
     * they may be sent to it.
     */
    EXTENSION_FRAMES,

    /** See {@link Peers.Ability#GUARDS}. */
    GUARDS,

    /** See {@link Peers.Ability#DIFFERENCES}. */
    DIFFERENCES,

    /** See {@link Peers.Ability#STATE}. */
    STATE,

    /** See {@link Peers.Ability#HEARTBEATS}. Only a member that judges by heartbeats announces it. */
    HEARTBEATS,
    /** See {@link Peers.Ability#COMPACT_ACKS}. */
    COMPACT_ACKS,

    /** It accepts connections from members, which carry requests and topics. */
    LINKS,

    /** It votes on claims, and on leases if it is a voter. */
    LEASES,

    /** It reads the headers of requests. Only a member with an interceptor announces it. */
    REQUEST_HEADERS,

    /** It keeps tickets for counters and sets, and its clears say which counts they have seen. */
    TICKETS,

    /**
     * It relays connections between other members, and accepts relayed connections unless its certificates bind names.
     */
    TUNNELS,

    /** It passes on a batch whose route has more than 32 members. No member asks, but the constant keeps its bit. */
    LONG_ROUTES,

    /** See {@link Peers.Ability#WAVES}. */
    WAVES,

    /** It answers requests about shared state on those connections. Only members of 0.10.0 ask. */
    STATE_LINKS,

    /** Its maps of partitions can follow {@link Trailer#NOT_SERVING}, and it takes turns at locks. Only members of 0.10.0 ask. */
    SERVING,

    /** See {@link Peers.Ability#BUSY_NOTICES}. */
    BUSY_NOTICES;

    private static final Set<Capability> OURS =
            Collections.unmodifiableSet(EnumSet.complementOf(EnumSet.of(HEARTBEATS, REQUEST_HEADERS)));

    private static final Set<Capability> WITH_HEARTBEATS =
            Collections.unmodifiableSet(EnumSet.complementOf(EnumSet.of(REQUEST_HEADERS)));

    /** Returns the capabilities of a member of this release that probes, as an immutable set in the order of the bits. */
    public static Set<Capability> ours() {
        return OURS;
    }

    /** Returns the capabilities of a member with that configuration, as an immutable set in the order of the bits. */
    public static Set<Capability> ours(Config config) {
        return config.heartbeats().selected() ? WITH_HEARTBEATS : OURS;
    }

    /** Returns the capabilities as {@link #ours(Config)} does, but without {@link #STATE} if shared state is off. */
    public static Set<Capability> ours(Config config, StateConfig state) {
        if (state.enabled()) {
            return ours(config);
        }
        Set<Capability> rest = EnumSet.copyOf(ours(config));
        rest.remove(STATE);
        return Collections.unmodifiableSet(rest);
    }

    /** Returns its name in lower case. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
