package dev.hearsay.agent.project;

import dev.hearsay.agent.access.HttpSecurity;
import dev.hearsay.agent.access.Tokens;
import dev.hearsay.agent.assistants.AssistantRoutes;
import dev.hearsay.agent.config.AgentSettings;
import dev.hearsay.agent.config.ConfigException;
import dev.hearsay.agent.config.ConfigSource;
import dev.hearsay.agent.http.HttpServer;
import dev.hearsay.agent.http.routes.ExtraRoutes;
import dev.hearsay.agent.http.routes.RunningAgent;
import dev.hearsay.agent.tasks.Board;
import dev.hearsay.agent.tasks.Texts;
import dev.hearsay.api.Cluster;
import dev.hearsay.net.NetCluster;
import dev.hearsay.net.PacketWatcher;
import dev.hearsay.node.NodeCluster;
import dev.hearsay.node.runtime.Reading;
import dev.hearsay.node.text.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Serves an agent's dashboard from a project's member. It always has a token: the machine's other users can reach a loopback
 * port, and must not get what the project's key keeps from them.
 */
public final class ProjectDashboard implements RunningAgent, AutoCloseable {
    private static final int TOKEN_LETTERS = 26;

    private final NodeCluster<?> node;
    private final Board board;
    private final CompletableFuture<Object> ended;
    private final AgentSettings settings;
    private final String token = Texts.random(new SecureRandom(), TOKEN_LETTERS);
    private @Nullable HttpServer server;

    /** Prepares the server, which completes {@code ended} when it is told to leave or fails. */
    public ProjectDashboard(ProjectMember member, CompletableFuture<Object> ended) throws ConfigException {
        this.node = (NodeCluster<?>) member.cluster();
        this.board = member.board();
        this.ended = ended;
        this.settings = new ConfigSource(List.of(), Map.of()).read();
    }

    /** Starts to serve, and returns the address of the board's page. */
    public URI start(InetSocketAddress at) throws IOException {
        try {
            server = HttpServer.start(at, node, this);
        } catch (IOException e) {
            throw new IOException(
                    "cannot serve at " + HostPort.of(at) + ": " + e.getMessage() + ". Choose another -http-addr", e);
        }
        return URI.create("http://" + HostPort.of(server.address()) + "/#/tasks");
    }

    @Override
    public ExtraRoutes extraRoutes() {
        return context -> AssistantRoutes.of(context, board);
    }

    @Override
    public void exit() {
        ended.complete(true);
    }

    @Override
    public void failed(String line) {
        ended.completeExceptionally(new IOException(line));
    }

    @Override
    public String notReady(boolean withHosts) {
        return "";
    }

    @Override
    public boolean hasCatalog() {
        return true;
    }

    @Override
    public void watchPackets(@Nullable PacketWatcher watcher) {
        if (node instanceof NetCluster net) {
            net.watchPackets(watcher);
        }
    }

    @Override
    public Map<String, ?> figures() {
        return node.figures();
    }

    @Override
    public Cluster.Subscription readEachSecond(Consumer<Reading> reader) {
        return node.readEachSecond(reader);
    }

    @Override
    public AgentSettings settings() {
        return settings;
    }

    public String token() {
        return token;
    }

    @Override
    public Tokens tokens() {
        return new Tokens(this::token, () -> "", HttpSecurity.NONE);
    }

    @Override
    public void close() {
        if (server != null) {
            server.close();
        }
    }
}
