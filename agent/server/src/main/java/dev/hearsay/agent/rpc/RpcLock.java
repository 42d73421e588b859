package dev.hearsay.agent.rpc;

import static dev.hearsay.agent.rpc.RpcEncoder.map;

import dev.hearsay.api.lease.Grant;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.api.lease.Leases;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The lease or claim that the agent holds for one client. Belongs to the session's thread.
 *
 * <ul>
 *   <li>{@code lock-acquire} takes {@code Name}, {@code Claim} and {@code Try}, and returns at once.
 *   <li>{@code lock-poll} waits briefly for a change. It answers {@code State} ({@code waiting}, {@code taken},
 *       {@code held} or {@code lost}), and if held, {@code Token} and {@code Remaining} in nanoseconds.
 *   <li>{@code lock-release} gives it back.
 * </ul>
 *
 * <p>A client may work until {@code Remaining} has passed since it sent the poll. If it goes or stops polling, the agent
 * keeps the name until then, because the client's command may still run.
 */
final class RpcLock implements AutoCloseable {
    /** A client that is silent for so long is past all that it was promised. */
    static final int SILENCE_MILLIS = (int) Leases.TERM.toMillis();

    private static final long POLL_MILLIS = 250;

    /** A claim promises no time. This is how long its client waits for an agent that hangs. */
    private static final Duration CLAIM_PATIENCE = Leases.TERM;

    /** A claim moves fast rather than safely. A killed client's watchdog needs a few milliseconds. */
    private static final Duration CLAIM_LINGER = Duration.ofMillis(200);

    private final CompletableFuture<?> request;
    private final CompletableFuture<Optional<? extends Grant>> outcome;
    private long keepUntil = System.nanoTime();
    private boolean told;

    private RpcLock(CompletableFuture<?> request) {
        this.request = request;
        this.outcome = request.thenApply(result ->
                result instanceof Optional<?> maybe ? maybe.map(Grant.class::cast) : Optional.of((Grant) result));
    }

    static RpcLock acquire(Leases leases, RpcMap body) throws RpcException {
        String name = body.text("Name");
        boolean once = body.flag("Try");
        try {
            if (body.flag("Claim")) {
                return new RpcLock(once ? leases.tryClaim(name) : leases.claim(List.of(name)));
            }
            return new RpcLock(once ? leases.tryHold(name) : leases.hold(name));
        } catch (IllegalArgumentException | IllegalStateException refused) {
            throw new RpcException(String.valueOf(refused.getMessage()));
        }
    }

    Map<String, @Nullable Object> poll() throws RpcException {
        if (!awaitBriefly(outcome)) {
            return map("State", "waiting");
        }
        Grant grant = outcome.join().orElse(null);
        if (grant == null) {
            return map("State", "taken");
        }
        if (told) {
            awaitBriefly(grant.ended());
        }
        told = true;
        Duration remaining = grant instanceof Lease lease ? lease.remaining() : CLAIM_PATIENCE;
        if (!grant.isHeld()) {
            return map("State", "lost");
        }
        keepUntil = System.nanoTime() + (grant instanceof Lease ? remaining : CLAIM_LINGER).toNanos();
        return map("Remaining", remaining.toNanos(), "State", "held", "Token", grant.token());
    }

    /** Returns whether the future is done. */
    private static boolean awaitBriefly(CompletableFuture<?> future) throws RpcException {
        try {
            future.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw new RpcException(RpcActions.reason(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RpcException("The agent is shutting down");
        }
    }

    /** Gives the name back at once. */
    void release() {
        keepUntil = System.nanoTime();
        close();
    }

    /** Gives the name back when the client can no longer count on it. */
    @Override
    public void close() {
        request.cancel(false);
        long delay = Math.max(0, keepUntil - System.nanoTime());
        var unused = outcome.thenAcceptAsync(
                grant -> grant.ifPresent(Grant::close),
                CompletableFuture.delayedExecutor(delay, TimeUnit.NANOSECONDS, Runnable::run));
    }
}
