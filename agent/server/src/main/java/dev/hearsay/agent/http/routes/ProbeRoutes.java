package dev.hearsay.agent.http.routes;

import static io.netty.handler.codec.http.HttpMethod.GET;

import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The liveness and readiness probes, for Kubernetes, load balancers and people. Liveness decides whether an agent is
 * restarted, and readiness whether it gets work. An agent that is alone is live, because a restart would not bring the
 * others back, and it is ready after a bounded wait. The answers name no member, so they need no token. Thread-safe.
 */
public final class ProbeRoutes {
    /** How long the node's loop may take to answer: less than the second after which Kubernetes stops listening by default. */
    static final Duration PATIENCE = Duration.ofMillis(800);

    private final Cluster cluster;
    private final RunningAgent agent;
    /** The last question to the loop. While the loop is stuck, probes share it instead of piling up. */
    private @Nullable CompletableFuture<?> question;

    public ProbeRoutes(Cluster cluster, RunningAgent agent) {
        this.cluster = cluster;
        this.agent = agent;
    }

    /** The answer to a probe. */
    record Probed(
            @Field("Whether it is so") boolean ok,
            @Field("Why not; else empty") String reason) {}

    /** Returns the two routes. */
    public List<Route> routes() {
        return List.of(
                Route.of(GET, "/livez", "Whether the member's event loop responds", call -> answer(call, notLive()))
                        .open()
                        .answersWhether(Probed.class),
                Route.of(
                                GET,
                                "/readyz",
                                "Whether the agent has caught up with its cluster, or has waited long enough, and is not about to end",
                                call -> answer(call, notReady()))
                        .open()
                        .answersWhether(Probed.class));
    }

    /**
     * Returns why the agent should be restarted; empty if it is live. Waits for the node's loop for at most
     * {@link #PATIENCE}.
     */
    String notLive() {
        if (cluster.closed().isDone()) {
            return "the member has stopped";
        }
        try {
            ask().get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
            return "";
        } catch (TimeoutException e) {
            return "the member's loop has not answered within " + PATIENCE.toMillis() + " ms";
        } catch (ExecutionException e) {
            return "the member's loop cannot answer: " + Call.refusal(e).getMessage();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "the agent is shutting down";
        }
    }

    /** Returns why the agent should get no work; empty if it is ready. Waits as {@link #notLive} does. */
    public String notReady() {
        ClusterMember.Status status = cluster.self().status();
        if (status == ClusterMember.Status.LEAVING || status == ClusterMember.Status.LEFT) {
            return "this member leaves the cluster";
        }
        String unready = agent.notReady();
        return unready.isEmpty() ? notLive() : unready;
    }

    private synchronized CompletableFuture<?> ask() {
        CompletableFuture<?> asked = question;
        if (asked == null || asked.isDone()) {
            // This is the cheapest question that only the loop can answer.
            asked = cluster.coordinate(cluster.self().name());
            question = asked;
        }
        return asked;
    }

    private static void answer(Call call, String whyNot) throws IOException {
        int status = whyNot.isEmpty() ? 200 : 503;
        if (call.accept().prefers(Route.JSON, Route.TEXT)) {
            call.reply(status, new Probed(whyNot.isEmpty(), whyNot));
        } else {
            String text = (whyNot.isEmpty() ? "ok" : whyNot) + "\n";
            call.response().send(status, Route.TEXT, text.getBytes(StandardCharsets.UTF_8));
        }
    }
}
