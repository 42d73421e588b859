package dev.hearsay.learning;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.NodeTime;
import dev.hearsay.api.message.RequestTimeoutException;
import dev.hearsay.api.message.RequestType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Requests pieces from one member, and fails them when it is silent, however slowly they arrive. Thread-safe.
 *
 * <p>The link notices a silent machine, but not a process whose handlers are stuck. So while pieces are due, a probe asks the same handler
 * for a model that cannot exist. Its reply of one byte overtakes the pieces that have not been written yet.
 */
final class SilenceWatch {
    /** For a faulty member that answers only probes. A full window arrives in this time at 10 kbit/s. */
    private static final Duration LONGEST_PIECE = Duration.ofMinutes(30);

    /** For small replies, which wait behind what a thin link has buffered. At 2 Mbit/s, that can exceed the usual 10 s. */
    static final Duration LONGEST_REPLY = Duration.ofMinutes(1);

    private static final RequestType<Pull, byte[]> PROBE = Pull.TYPE.withTimeout(LONGEST_REPLY);
    private static final RequestType<Pull, byte[]> PIECE = Pull.TYPE.withTimeout(LONGEST_PIECE);
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);

    private final Cluster cluster;
    private final String member;
    private final List<CompletableFuture<byte[]>> due = new ArrayList<>();
    private boolean watching;

    SilenceWatch(Cluster cluster, String member) {
        this.cluster = cluster;
        this.member = member;
    }

    synchronized CompletableFuture<byte[]> request(Pull pull) {
        CompletableFuture<byte[]> piece = cluster.request(member, PIECE, pull);
        due.add(piece);
        var _ = piece.whenComplete((reply, failure) -> forgetEnded());
        if (!watching) {
            watching = true;
            probeLater();
        }
        return piece;
    }

    private synchronized void forgetEnded() {
        due.removeIf(CompletableFuture::isDone);
    }

    private void probeLater() {
        var _ = cluster.feature(NodeTime.class).after(PROBE_INTERVAL).thenRun(this::probe);
    }

    private void probe() {
        List<CompletableFuture<byte[]>> awaited;
        synchronized (this) {
            awaited = List.copyOf(due);
            watching = !awaited.isEmpty();
        }
        if (awaited.isEmpty()) {
            return;
        }
        var _ = cluster.request(member, PROBE, Pull.ofFile("")).whenComplete((reply, failure) -> {
            if (failure instanceof RequestTimeoutException && awaited.stream().noneMatch(CompletableFuture::isDone)) {
                awaited.forEach(piece -> piece.completeExceptionally(failure));
            }
            probeLater();
        });
    }
}
