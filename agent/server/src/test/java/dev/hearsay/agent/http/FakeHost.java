package dev.hearsay.agent.http;

import dev.hearsay.agent.access.HttpSecurity;
import dev.hearsay.agent.access.Tokens;
import dev.hearsay.agent.config.AgentSettings;
import dev.hearsay.agent.config.ConfigException;
import dev.hearsay.agent.config.ConfigSource;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.agent.http.routes.ExtraRoutes;
import dev.hearsay.agent.http.routes.RunningAgent;
import dev.hearsay.api.Cluster;
import dev.hearsay.net.NetCluster;
import dev.hearsay.net.PacketWatcher;
import dev.hearsay.node.NodeCluster;
import dev.hearsay.node.runtime.Reading;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An agent around a cluster that is what the test says. */
public final class FakeHost implements RunningAgent {
    /** How often it was told to exit. */
    public final AtomicInteger exits = new AtomicInteger();
    /** What requests must present; empty for nothing. */
    public volatile String token = "";

    public volatile HttpSecurity security = HttpSecurity.NONE;
    /** Why it is not ready; empty if it is. */
    public volatile String notReady = "";

    /** Continues that reason for a reader who may learn names and addresses. */
    public volatile String awaitedHosts = "";

    /** Figures that it has besides the cluster's. */
    public final Map<String, Object> figures = new ConcurrentHashMap<>();

    /** The flags it was started with. */
    public final Map<Setting, List<String>> flags = new ConcurrentHashMap<>();

    /** Takes the readings of a cluster that makes none itself. */
    public volatile Consumer<Reading> reader = reading -> {};

    /** Read when the server loads its routes. */
    public volatile ExtraRoutes extraRoutes = context -> List.of();

    private final Cluster cluster;

    public FakeHost(Cluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public void exit() {
        exits.incrementAndGet();
    }

    @Override
    public void failed(String line) {
        throw new AssertionError(line);
    }

    @Override
    public boolean hasCatalog() {
        return notReady.isEmpty();
    }

    @Override
    public String notReady(boolean withHosts) {
        return notReady + (withHosts ? awaitedHosts : "");
    }

    @Override
    public Cluster.Subscription readEachSecond(Consumer<Reading> reader) {
        this.reader = reader;
        return cluster instanceof NodeCluster<?> node ? node.readEachSecond(reader) : () -> {};
    }

    @Override
    public void watchPackets(@Nullable PacketWatcher watcher) {
        if (cluster instanceof NetCluster net) {
            net.watchPackets(watcher);
        }
    }

    @Override
    public Map<String, ?> figures() {
        Map<String, Object> all =
                new TreeMap<>(cluster instanceof NodeCluster<?> node ? node.figures() : cluster.stats());
        all.putAll(figures);
        return all;
    }

    @Override
    public AgentSettings settings() {
        try {
            return new ConfigSource(List.of(), flags).read();
        } catch (ConfigException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public Tokens tokens() {
        return new Tokens(() -> token, () -> "", security);
    }

    @Override
    public ExtraRoutes extraRoutes() {
        return extraRoutes;
    }
}
