package dev.hearsay.node.feature;

import dev.hearsay.api.KeyringStore;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.core.Config;
import dev.hearsay.core.SerfConfig;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.node.callback.Callbacks;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a node that do not depend on its driver.
 *
 * @param name of the node
 * @param port where a seed without a port is sought
 * @param config how the node behaves
 * @param serf limits of Serf's layer; of no meaning without Serf
 * @param state whether and how state is shared; likewise
 * @param messages limits of requests and links
 * @param bare whether the application is the layer above, as on bare memberlist, and not Serf
 * @param keyringStore where changed keys go; null: nowhere
 * @param callbacks where the application is called
 * @param fallback where futures complete if the application has shut that executor down
 */
public record NodeSetup(
        String name,
        int port,
        Config config,
        SerfConfig serf,
        StateConfig state,
        MessageConfig messages,
        boolean bare,
        @Nullable KeyringStore keyringStore,
        Callbacks callbacks,
        Executor fallback) {}
