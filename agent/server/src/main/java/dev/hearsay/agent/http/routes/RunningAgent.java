package dev.hearsay.agent.http.routes;

import dev.hearsay.agent.access.Tokens;
import dev.hearsay.agent.config.AgentSettings;
import dev.hearsay.api.Cluster;
import dev.hearsay.net.PacketWatcher;
import dev.hearsay.node.runtime.Reading;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The agent's process as its HTTP interface sees it. Thread-safe. */
public interface RunningAgent {
    /** Ends the process: called after {@code /v1/leave} was carried out and answered. */
    void exit();

    /** Ends the process: the server cannot be started. */
    void failed(String line);

    /**
     * Returns why this agent should get no work yet, or any more; empty if it is ready.
     *
     * @param withHosts whether the text may have names and addresses
     */
    String notReady(boolean withHosts);

    /**
     * Returns whether the cluster's members, services and state have arrived, or are not to be expected. May wait some
     * seconds for them.
     */
    boolean hasCatalog();

    /** Returns the metrics of the agent and its node by name. Each is a {@code Long}, a {@code Boolean} or a word. */
    Map<String, ?> figures();

    /** Hands out a reading of the node at once and then each second. The reader must not block. */
    Cluster.Subscription readEachSecond(Consumer<Reading> reader);

    /** Shows the node's packets to the watcher instead of the one before; null for none. A node without sockets has none. */
    default void watchPackets(@Nullable PacketWatcher watcher) {}

    /** Returns the agent's settings. */
    AgentSettings settings();

    /** Returns the tokens that clients must present, and with them the certificate. */
    Tokens tokens();

    /** Returns what the process serves besides the server's own routes. */
    ExtraRoutes extraRoutes();
}
