package dev.hearsay.node.feature;

import dev.hearsay.api.KeyringStore;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.RequestInterceptor;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Config;
import dev.hearsay.core.Node;
import dev.hearsay.core.SerfConfig;
import dev.hearsay.core.membership.ProcessId;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.node.callback.Callbacks;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.Tags;
import dev.hearsay.wire.Trailer;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a node that do not depend on its driver.
 *
 * @param name of the node
 * @param port the default port of seeds
 * @param config the protocol's settings
 * @param serf the limits of Serf's layer; ignored on bare memberlist
 * @param state whether and how state is shared; ignored on bare memberlist
 * @param stateDefaults what {@code state} would be without the user's settings. Its limits may follow the heap
 * @param messages the limits of requests and links
 * @param interceptor surrounds requests; null for none
 * @param voters who votes on leases
 * @param datacenter the name that the node announces; empty for none
 * @param tcp whether the node announces the TCP transport
 * @param capabilities those that the node announces
 * @param bindsNames whether a peer may act only under the name in its certificate
 * @param bare whether the node runs on bare memberlist, without Serf
 * @param keyringStore saves changed keys; null for none
 * @param callbacks where the application is called
 * @param fallback where futures complete if the application has shut its executor down
 */
public record NodeSetup(
        String name,
        int port,
        Config config,
        SerfConfig serf,
        StateConfig state,
        StateConfig stateDefaults,
        MessageConfig messages,
        @Nullable RequestInterceptor interceptor,
        Voters voters,
        String datacenter,
        boolean tcp,
        Set<Capability> capabilities,
        boolean bindsNames,
        boolean bare,
        @Nullable KeyringStore keyringStore,
        Callbacks callbacks,
        Executor fallback) {

    /**
     * Returns the node's metadata with these tags.
     *
     * @throws IllegalArgumentException if they do not fit
     */
    public Bytes meta(Map<String, String> tags) {
        return meta(name, Tags.encode(tags, capabilities), voters, tcp, datacenter);
    }

    /**
     * Adds a node's settings to its encoded tags.
     *
     * @throws IllegalArgumentException if they do not fit
     */
    public static Bytes meta(String name, Bytes tags, Voters voters, boolean tcp, String datacenter) {
        Bytes meta = voters.announce(name, tags);
        return Trailer.announceDatacenter(tcp ? Trailer.announceTcp(meta) : meta, datacenter);
    }

    /** Returns what a node with these settings can announce, as a new set. */
    public static Set<Capability> capabilities(
            Config config, StateConfig state, @Nullable RequestInterceptor interceptor) {
        Set<Capability> all = EnumSet.copyOf(Capability.ours(config, state));
        if (interceptor != null) {
            all.add(Capability.REQUEST_HEADERS);
        }
        return all;
    }

    /** Returns the metadata with the id of the member's process and its shutdown flags, if there is room. Bare metadata stays as it is. */
    public Bytes withProcess(Bytes meta, Node node) {
        return bare
                ? meta
                : Trailer.announceShutdown(
                        Trailer.announceProcess(
                                meta, ProcessId.ofReplica(node.state().replica())),
                        Trailer.shutdown(node.self().meta()));
    }
}
