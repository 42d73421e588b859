package dev.hearsay.node.feature;

import dev.hearsay.api.KeyringStore;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.RequestInterceptor;
import dev.hearsay.core.Config;
import dev.hearsay.core.SerfConfig;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.node.callback.Callbacks;
import dev.hearsay.wire.Capability;
import java.util.EnumSet;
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

    public Metadata metadata() {
        return new Metadata(capabilities, voters, tcp, datacenter);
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
}
