package dev.hearsay.agent;

import dev.hearsay.agent.access.Tokens;
import dev.hearsay.agent.config.AgentSettings;
import dev.hearsay.agent.http.routes.ExtraRoutes;
import dev.hearsay.agent.http.routes.RunningAgent;
import dev.hearsay.api.Cluster;
import dev.hearsay.net.PacketWatcher;
import dev.hearsay.node.feature.NodeLifecycle;
import dev.hearsay.node.runtime.Reading;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The agent as its HTTP server sees it.
 *
 * @param settings the settings at the start
 */
record HttpHost(
        AgentCluster cluster,
        AgentSettings settings,
        Lifecycle lifecycle,
        JoinGate gate,
        Tokens tokens,
        Supplier<Map<String, ?>> counted,
        ExtraRoutes extraRoutes)
        implements RunningAgent {

    @Override
    public void exit() {
        lifecycle.left();
    }

    @Override
    public void failed(String line) {
        lifecycle.failed(line);
    }

    @Override
    public boolean hasCatalog() {
        return gate.awaitEnd().isEmpty();
    }

    @Override
    public String notReady(boolean withHosts) {
        if (lifecycle.ending()) {
            // Scripts tell a drain from a start by this text.
            return "the agent is ending";
        }
        if (cluster.feature(NodeLifecycle.class).phase().departing()) {
            return "this member leaves the cluster";
        }
        return gate.notReady(withHosts);
    }

    @Override
    public Cluster.Subscription readEachSecond(Consumer<Reading> reader) {
        return cluster.readEachSecond(reader);
    }

    @Override
    public void watchPackets(@Nullable PacketWatcher watcher) {
        cluster.watchPackets(watcher);
    }

    @Override
    public Map<String, ?> figures() {
        return counted.get();
    }
}
