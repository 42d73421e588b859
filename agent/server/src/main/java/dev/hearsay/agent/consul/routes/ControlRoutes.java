package dev.hearsay.agent.consul.routes;

import dev.hearsay.agent.DaemonThreads;
import dev.hearsay.agent.consul.http.Refusal;
import dev.hearsay.agent.consul.http.Reply;
import dev.hearsay.agent.consul.http.Request;
import dev.hearsay.agent.consul.http.Routes;
import dev.hearsay.api.Cluster;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The operator's commands below {@code /v1/agent}: join, force-leave and reload. */
public final class ControlRoutes {
    private final Cluster cluster;
    private final Supplier<List<String>> reload;

    /** A reload reads files, so it gets a thread while it runs. A connection has at most one request in the queue. */
    private final Executor reloads = new ThreadPoolExecutor(
            0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), DaemonThreads.named("consul-reload"));

    /** {@code reload} returns the mistakes in the configuration. */
    public ControlRoutes(Cluster cluster, Supplier<List<String>> reload) {
        this.cluster = cluster;
        this.reload = reload;
    }

    public void addTo(Routes routes) {
        routes.command("PUT", "agent/join/", this::join);
        routes.command("PUT", "agent/force-leave/", this::forceLeave);
        routes.command("PUT", "agent/reload", request -> reload());
    }

    private CompletableFuture<Reply> join(Request request) {
        refuseWan(request);
        return cluster.join(request.requiredName("address"))
                .thenApply(result -> result.contacted() > 0 || result.onlySelf()
                        ? Reply.empty(200)
                        : Reply.text(500, "Failed to join " + result.failures()));
    }

    private CompletableFuture<Reply> forceLeave(Request request) {
        refuseWan(request);
        String name = request.requiredName("node name");
        return cluster.forceLeave(name, request.flag("prune"))
                .thenApply(
                        known -> known ? Reply.empty(200) : Reply.text(500, "No node found with name '" + name + "'"));
    }

    private CompletableFuture<Reply> reload() {
        return CompletableFuture.supplyAsync(reload, reloads)
                .thenApply(mistakes -> mistakes.isEmpty()
                        ? Reply.empty(200)
                        : Reply.text(500, "Failed to reload: " + String.join("; ", mistakes)));
    }

    private static void refuseWan(Request request) {
        if (request.flag("wan")) {
            throw new Refusal(501, "Hearsay has no WAN gossip: leave out wan");
        }
    }
}
