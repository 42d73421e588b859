package dev.hearsay.agent;

import dev.hearsay.agent.access.HttpSecurity;
import dev.hearsay.agent.config.AgentSettings;
import dev.hearsay.agent.config.Setting;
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
 * @param current the settings in force
 */
record HttpHost(
        AgentCluster cluster,
        AgentSettings settings,
        Lifecycle lifecycle,
        JoinGate gate,
        CurrentSettings current,
        HttpSecurity security,
        Supplier<Map<String, ?>> counted)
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
    public String notReady() {
        if (lifecycle.ending()) {
            // Scripts tell a drain from a start by this text.
            return "the agent is ending";
        }
        if (cluster.feature(NodeLifecycle.class).phase().departing()) {
            return "this member leaves the cluster";
        }
        return gate.notReady();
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

    @Override
    public String token() {
        return current.get().text(Setting.HTTP_TOKEN);
    }
}
