package dev.hearsay.api.internal;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A node's side of {@link dev.hearsay.api.lease.Cooldowns}, which documents the methods. */
public interface CooldownStore {
    /** Completes with whether the name has a cooldown. */
    CompletableFuture<Boolean> isActive(String name);

    /** Starts or ends a cooldown. */
    default CompletableFuture<Void> start(String name, Duration time) {
        return start(name, () -> time);
    }

    /** Like the other {@code start}, but asks for the time on the loop, at the moment of the write. */
    CompletableFuture<Void> start(String name, Supplier<Duration> time);

    /** Returns the same cooldowns, which live members confirm even if there are voters. */
    CooldownStore withoutVoters();
}
