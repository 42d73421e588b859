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
 * Whether the agent is live and ready, as Kubernetes, load balancers and people ask. Who restarts an agent goes by the first, who
 * sends it work by the second. An agent alone is live, because a restart would not bring the others back, and it is ready after a bounded
 * wait. Answers name nobody, so they need no token. Thread-safe.
 */
public final class ProbeRoutes {
    /** How long the node's loop may take to answer: less than the second after which Kubernetes stops listening by default. */
    static final Duration PATIENCE = Duration.ofMillis(800);

    private final Cluster cluster;
    private final RunningAgent agent;
    /** What the loop was asked last: while it is stuck, questions do not pile up before it. */
    private @Nullable CompletableFuture<?> question;

    /** Of a node, and the process around it. */
    public ProbeRoutes(Cluster cluster, RunningAgent agent) {
        this.cluster = cluster;
        this.agent = agent;
    }

    /** What a probe is told. */
    record Probed(
            @Field("Whether it is so") boolean ok,
            @Field("Why not; else empty") String reason) {}

    /** What they answer. */
    public List<Route> routes() {
        return List.of(
                Route.of(GET, "/livez", "Whether the node's loop turns", call -> answer(call, notLive()))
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

    /** Why the agent had better be started anew; empty if it is well. Waits for the node's loop, within {@link #PATIENCE}. */
    String notLive() {
        if (cluster.closed().isDone()) {
            return "the node has stopped";
        }
        try {
            ask().get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
            return "";
        } catch (TimeoutException e) {
            return "the node's loop has not answered within " + PATIENCE.toMillis() + " ms";
        } catch (ExecutionException e) {
            return "the node's loop cannot answer: " + Call.refusal(e).getMessage();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "the agent is shutting down";
        }
    }

    /** Why nobody should send work here; empty if the agent is ready. Waits as {@link #notLive} does. */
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
            // Of the questions that only the loop can answer, the cheapest.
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
