package dev.hearsay.net.probe;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The rules of {@code /livez} and {@code /readyz}, for the agent and the library. Liveness decides whether a process is
 * restarted, and readiness whether it gets work. A member that is alone is live, because a restart would not bring the
 * others back. Its own answers name no member, so they need no token. Any thread but the loop.
 */
public final class Probes {
    /** How long the member's loop may take to answer: less than the second after which Kubernetes stops listening by default. */
    private static final Duration PATIENCE = Duration.ofMillis(800);

    private final Cluster cluster;
    private final Supplier<String> awaited;

    /** The last question to the loop. While the loop is stuck, probes share it instead of piling up. */
    private @Nullable CompletableFuture<?> question;

    /** @param awaited tells why the process has not finished its start, or has begun its stop; otherwise it is empty */
    public Probes(Cluster cluster, Supplier<String> awaited) {
        this.cluster = cluster;
        this.awaited = awaited;
    }

    /** Returns the HTTP status for a result of {@link #notLive} or {@link #notReady}. */
    public static int status(String whyNot) {
        return whyNot.isEmpty() ? 200 : 503;
    }

    /** Returns the plain text for such a result. */
    public static String text(String whyNot) {
        return (whyNot.isEmpty() ? "ok" : whyNot) + "\n";
    }

    /** Returns why the process should be restarted; empty if it is live. Waits for the loop for at most {@link #PATIENCE}. */
    public String notLive() {
        if (cluster.closed().isDone()) {
            return "the member has stopped";
        }
        try {
            ask().get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
            return "";
        } catch (TimeoutException e) {
            return "the member's event loop has not answered within " + PATIENCE.toMillis() + " ms";
        } catch (ExecutionException e) {
            return "the member's event loop cannot answer: "
                    + Objects.requireNonNullElse(e.getCause(), e).getMessage();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "the member is shutting down";
        }
    }

    /** Returns why the process should get no work; empty if it is ready. Waits as {@link #notLive} does. */
    public String notReady() {
        ClusterMember.Status status = cluster.self().status();
        if (status == ClusterMember.Status.LEAVING || status == ClusterMember.Status.LEFT) {
            return "this member leaves the cluster";
        }
        String unready = awaited.get();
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
}
