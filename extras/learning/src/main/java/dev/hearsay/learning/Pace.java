package dev.hearsay.learning;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.NodeTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Holds a call back until every other trainer has posted since this member's last call. A member posts before it waits, so two never
 * wait for each other. A trainer that misses the limit may be dead, and is not awaited again until it posts. Thread-safe.
 */
final class Pace {
    private static final Duration POLL = Duration.ofMillis(50);

    private final NodeTime time;

    /** The version that each trainer had at the end of the last wait. */
    private final Map<String, Long> seen = new HashMap<>();

    private final Set<String> overdue = new HashSet<>();

    Pace(Cluster cluster) {
        this.time = cluster.feature(NodeTime.class);
    }

    /** Runs {@code next} when the wait is over, unless the call has ended. A failure goes to the call. */
    void await(Supplier<List<Offer>> trainers, Duration limit, CompletableFuture<?> call, Runnable next) {
        poll(trainers, time.nanoTime() + limit.toNanos(), call, next);
    }

    private void poll(Supplier<List<Offer>> trainers, long deadline, CompletableFuture<?> call, Runnable next) {
        if (call.isDone()) {
            return;
        }
        if (tryEndWait(trainers.get(), time.nanoTime() - deadline >= 0)) {
            next.run();
            return;
        }
        var _ = time.after(POLL)
                .thenRun(() -> poll(trainers, deadline, call, next))
                .exceptionally(failure -> {
                    call.completeExceptionally(failure);
                    return null;
                });
    }

    private synchronized boolean tryEndWait(List<Offer> trainers, boolean late) {
        List<String> unchanged = trainers.stream()
                .filter(offer -> seen.getOrDefault(offer.member(), Pull.ANY) == offer.version)
                .map(Offer::member)
                .toList();
        if (!late && !overdue.containsAll(unchanged)) {
            return false;
        }
        overdue.clear();
        overdue.addAll(unchanged);
        seen.clear();
        trainers.forEach(offer -> seen.put(offer.member(), offer.version));
        return true;
    }
}
