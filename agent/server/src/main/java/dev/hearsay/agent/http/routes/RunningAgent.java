package dev.hearsay.agent.http.routes;

import dev.hearsay.agent.config.AgentSettings;
import dev.hearsay.api.Cluster;
import dev.hearsay.node.runtime.Reading;
import java.util.Map;
import java.util.function.Consumer;

/** The agent as its HTTP interface sees it: what it says of itself, and its end. Any thread. */
public interface RunningAgent {
    /** Ends the process: called after {@code /v1/leave} was carried out and answered. */
    void exit();

    /** Ends the process: the server cannot be started. */
    void failed(String line);

    /** Why nobody should send work to this agent yet, or any more; empty if it is ready. */
    String notReady();

    /** Whether the cluster's members, services and state have arrived, or are not to be expected. May wait some seconds for them. */
    boolean hasCatalog();

    /** What the agent and its node counted, by name: each a {@code Long}, a {@code Boolean} or a word. */
    Map<String, ?> figures();

    /** Hands out a reading of the node at once and then each second. The reader must not block. */
    Cluster.Subscription readEachSecond(Consumer<Reading> reader);

    /** What the agent was told. */
    AgentSettings settings();

    /** The token that clients must present now; empty for none. */
    String token();
}
