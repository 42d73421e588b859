package dev.hearsay.api.internal;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** A node's side of {@link dev.hearsay.api.lease.Cooldowns}, which documents the methods. */
public interface CooldownStore {
    /** Completes with whether the name has a cooldown. */
    CompletableFuture<Boolean> isActive(String name);

    /** Starts or ends a cooldown. */
    CompletableFuture<Void> start(String name, Duration time);

    /** Returns the same cooldowns, which live members confirm even if there are voters. */
    CooldownStore withoutVoters();
}
