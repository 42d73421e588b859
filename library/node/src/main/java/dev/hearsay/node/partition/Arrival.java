package dev.hearsay.node.partition;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.node.runtime.Members;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Decides when a starting node knows the cluster. Until then it cannot tell a partition that nobody holds from one whose
 * holder it has not met. Runs on the loop, unless stated otherwise.
 *
 * <p>The node's own joins must have ended. That is not enough if its seed is starting too: A joins B while B still waits
 * for its own seed. So the node also asks the members that it has found, until none is joining or knows more members.
 */
final class Arrival {
    static final RequestType<byte[], byte[]> STATUS =
            RequestType.of("hearsay.partitions.joining").withTimeout(Duration.ofSeconds(5));

    /** The pause between looks at the joins. A guess that adds little to a start. */
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** Longer than a join's timeout. Lists can differ for other reasons, and those must not stop a start. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** More members than these are a cluster, and no group of newcomers. */
    private static final int MAX_ASKED = 32;

    /** What a node may acquire. */
    enum Stage {
        /** Nothing, because the application is not ready. */
        HELD,
        /** Only partitions whose holder it has found. */
        JOINING,
        /** All that it owns. */
        ARRIVED
    }

    private final Host host;
    private final Runnable onChange;
    private final AtomicInteger holds = new AtomicInteger();
    private boolean begun;
    private boolean arrived;

    Arrival(Host host, Runnable onChange) {
        this.host = host;
        this.onChange = onChange;
    }

    /** Returns a node's answer to {@link #STATUS}. Any thread. */
    static byte[] status(Members members, boolean joining) {
        return ByteBuffer.allocate(1 + Integer.BYTES)
                .put((byte) (joining ? 1 : 0))
                .putInt(live(members).size())
                .array();
    }

    private static List<String> live(Members members) {
        return members.all().stream()
                .filter(member -> member.status().live() || member.damped())
                .map(ClusterMember::name)
                .toList();
    }

    /** Any thread. */
    Cluster.Subscription hold() {
        holds.incrementAndGet();
        CompletableFuture<Void> closed = new CompletableFuture<>();
        // On the loop, so that seeds which were given just before count.
        var unused = host.onLoop(closed).thenRun(() -> {
            holds.decrementAndGet();
            onChange.run();
        });
        return () -> closed.complete(null);
    }

    /** Any thread. */
    boolean held() {
        return holds.get() > 0;
    }

    /** Returns the stage. The first call without a hold begins the search. */
    Stage stage() {
        if (held()) {
            return Stage.HELD;
        }
        if (!begun) {
            begun = true;
            poll(host.loop().nanoTime());
        }
        return arrived ? Stage.ARRIVED : Stage.JOINING;
    }

    private void poll(long joinedAt) {
        if (host.loop().stopped()) {
            return;
        }
        if (host.context().joining() || held()) {
            host.loop().schedule(() -> poll(host.loop().nanoTime()), POLL_NANOS);
            return;
        }
        List<String> live = live(host.members());
        boolean enough = live.size() > MAX_ASKED || host.loop().nanoTime() - joinedAt > PATIENCE_NANOS;
        List<CompletableFuture<Boolean>> answers = live.stream()
                .filter(member -> !enough && !member.equals(host.name()))
                .map(member -> knowsNoMore(member, live.size()))
                .toList();
        var unused = CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenRun(() -> {
                    if (answers.stream().allMatch(CompletableFuture::join)) {
                        arrived = true;
                        onChange.run();
                    } else {
                        host.loop().schedule(() -> poll(joinedAt), POLL_NANOS);
                    }
                });
    }

    /** A member that cannot answer is left to the handover, which asks it again. */
    private CompletableFuture<Boolean> knowsNoMore(String member, int live) {
        return host.onLoop(host.context().request(member, STATUS, new byte[0]))
                .thenApply(ByteBuffer::wrap)
                .thenApply(status -> status.get() == 0 && status.getInt() <= live)
                .exceptionally(failure -> true);
    }
}
