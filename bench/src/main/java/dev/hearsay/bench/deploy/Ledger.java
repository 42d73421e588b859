package dev.hearsay.bench.deploy;

import dev.hearsay.api.lease.Lease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Records what the applications were told, and counts each broken promise. A run has no faults, so nothing is excused. */
final class Ledger {
    /** From the moment when two members are both ready until one lists the other. */
    static final String ARRIVAL = "arrival";

    /** How often something has happened, and the longest that it took. */
    record Timing(int count, Duration longest) {
        Timing plus(Timing other) {
            return new Timing(count + other.count, longest.compareTo(other.longest) > 0 ? longest : other.longest);
        }
    }

    /** The keys of the acknowledged writes. */
    final List<String> writes = new ArrayList<>();

    /** The acknowledged additions to the counter. */
    long starts;

    private final Supplier<Duration> clock;
    private final Map<String, Integer> violations = new TreeMap<>();
    private final Map<String, Timing> timings = new TreeMap<>();
    private final Map<Integer, Long> updates = new HashMap<>();
    private final Set<Integer> held = new HashSet<>();
    private @Nullable Lease lease;
    private int openCalls;

    Ledger(Supplier<Duration> clock) {
        this.clock = clock;
    }

    void check(boolean holds, String otherwise) {
        if (!holds) {
            violations.merge(otherwise, 1, Integer::sum);
        }
    }

    /** Records something that ends at this moment. */
    void time(String kind, Duration began) {
        timings.merge(kind, new Timing(1, clock.get().minus(began)), Timing::plus);
    }

    /** Times a call that has to succeed. */
    <T> void call(String kind, CompletableFuture<T> call, Consumer<T> onSuccess) {
        Duration began = clock.get();
        openCalls++;
        var _ = call.thenAccept(onSuccess).whenComplete((none, failure) -> {
            openCalls--;
            time(kind, began);
            if (failure != null) {
                check(
                        false,
                        kind + " failed: "
                                + String.valueOf(failure.getMessage()).replaceAll("\\d+", "N"));
            }
        });
    }

    /** A partition's state is the number of its updates. Acquiring counts as one, so every partition has data to lose. */
    void onAcquire(int partition, long state) {
        check(held.add(partition), "a partition has two holders");
        check(state == updates.getOrDefault(partition, 0L), "a partition lost data");
        updates.put(partition, state + 1);
    }

    void onUpdate(int partition) {
        updates.merge(partition, 1L, Long::sum);
    }

    void onRelease(int partition) {
        held.remove(partition);
    }

    int heldPartitions() {
        return held.size();
    }

    void onLease(Lease next) {
        check(!isLeaseHeld(), "the lease has two holders");
        check(lease == null || next.token() > lease.token(), "the lease's token did not rise");
        lease = next;
    }

    boolean isLeaseHeld() {
        return lease != null && lease.isHeld();
    }

    int openCalls() {
        return openCalls;
    }

    /** Returns the timings since the last call, by kind. */
    Map<String, Timing> takeTimings() {
        Map<String, Timing> taken = new TreeMap<>(timings);
        timings.clear();
        return taken;
    }

    /** Returns how often each promise was broken. */
    Map<String, Integer> violations() {
        return new TreeMap<>(violations);
    }
}
