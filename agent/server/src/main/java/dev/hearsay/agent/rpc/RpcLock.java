package dev.hearsay.agent.rpc;

import static dev.hearsay.agent.rpc.RpcEncoder.map;

import dev.hearsay.agent.DaemonThreads;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.lease.Cooldowns;
import dev.hearsay.api.lease.Grant;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.api.lease.Leases;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The lease or claim that the agent holds for one client. Belongs to the session's thread. Polls are answered on another,
 * so that a release does not wait behind one.
 *
 * <ul>
 *   <li>{@code lock-acquire} takes {@code Name}, {@code Claim} and {@code Try}, and returns at once. {@code Term} and
 *       {@code AtLeast}, the time of a cooldown, are optional and in nanoseconds. A cooldown counts as a holder.
 *   <li>{@code lock-poll} waits briefly for a change. It answers {@code State} ({@code waiting}, {@code taken},
 *       {@code held} or {@code lost}), and {@code Term} in nanoseconds. If held, it adds {@code Token} and {@code Remaining}.
 *   <li>{@code lock-problem} answers {@code Problem}: why the voters cannot grant the name, or an empty text.
 *   <li>{@code lock-release} gives it back.
 * </ul>
 *
 * <p>A client may work until {@code Remaining} has passed since it sent the poll. If it goes or stops polling, the agent
 * keeps the name until then, because the client's command may still run.
 */
final class RpcLock implements AutoCloseable {
    private static final long POLL_MILLIS = 250;

    /** A claim promises no time. This is how long its client waits for an agent that hangs. */
    private static final Duration CLAIM_PATIENCE = Leases.TERM;

    /** A claim moves fast rather than safely. A killed client's watchdog needs a few milliseconds. */
    private static final Duration CLAIM_LINGER = Duration.ofMillis(200);

    private final Leases leases;
    private final String name;
    private final Duration term;
    private final CompletableFuture<?> request;
    private final CompletableFuture<Optional<Grant>> outcome;
    private final ExecutorService poller = Executors.newSingleThreadExecutor(DaemonThreads.named("rpc-lock"));
    private CompletableFuture<?> polled = CompletableFuture.completedFuture(null);

    /** Until when a release waits, so that the cooldown reaches the others before the name does. */
    private volatile long spreadUntil = System.nanoTime();

    // On the poller's thread.
    private long keepUntil = System.nanoTime();
    private boolean told;

    private RpcLock(Cluster cluster, RpcMap body) {
        this.leases = cluster.leases();
        this.name = body.text("Name");
        this.term = body.number("Term") == 0 ? Leases.TERM : Duration.ofNanos(body.number("Term"));
        boolean once = body.flag("Try");
        if (body.flag("Claim")) {
            this.request = once ? leases.tryClaim(name) : leases.claim(List.of(name));
        } else {
            this.request = once
                    ? leases.withTerm(term).tryHold(name)
                    : leases.withTerm(term).hold(name);
        }
        long atLeast = body.number("AtLeast");
        // A copy, because each poll that times out would otherwise withdraw the request.
        this.outcome = request.copy().thenCompose(result -> {
            Optional<Grant> grant =
                    result instanceof Optional<?> maybe ? maybe.map(Grant.class::cast) : Optional.of((Grant) result);
            return grant.isPresent() && atLeast > 0
                    ? startCooldown(cluster, grant.get(), atLeast)
                    : CompletableFuture.completedFuture(grant);
        });
    }

    static RpcLock acquire(Cluster cluster, RpcMap body) throws RpcException {
        return RpcActions.checked(() -> new RpcLock(cluster, body));
    }

    /** Releases the grant and completes empty if an earlier cooldown lasts, or the client has given up. */
    private CompletableFuture<Optional<Grant>> startCooldown(Cluster cluster, Grant grant, long nanos) {
        Cooldowns cooldowns = cluster.cooldowns();
        return cooldowns
                .isActive(name)
                .thenCompose(active -> {
                    if (active || poller.isShutdown()) {
                        return CompletableFuture.completedFuture(Optional.<Grant>empty());
                    }
                    spreadUntil = System.nanoTime() + Math.min(nanos, Leases.TERM.toNanos());
                    return cooldowns.start(name, Duration.ofNanos(nanos)).thenApply(started -> Optional.of(grant));
                })
                .whenComplete((kept, failure) -> {
                    if (failure != null || kept.isEmpty()) {
                        grant.release();
                    }
                });
    }

    /** A client that is silent for so long is past all that it was promised. */
    int silenceMillis() {
        return (int) term.toMillis();
    }

    /** Has the poll answered, once the one before it is. */
    void poll(long seq, RpcSession.Sender client) {
        polled.join();
        polled = CompletableFuture.runAsync(() -> answer(seq, client), poller);
    }

    private void answer(long seq, RpcSession.Sender client) {
        try {
            try {
                client.send(seq, "", awaitChange());
            } catch (RpcException e) {
                client.send(seq, String.valueOf(e.getMessage()), RpcCommand.LOCK_POLL.errorBody());
            }
        } catch (IOException gone) {
            // The session's thread finds that out too.
        }
    }

    private Map<String, @Nullable Object> awaitChange() throws RpcException {
        if (!RpcActions.endsWithin(outcome, POLL_MILLIS)) {
            return map("State", "waiting", "Term", term.toNanos());
        }
        Grant grant = outcome.join().orElse(null);
        if (grant == null) {
            return map("State", "taken", "Term", term.toNanos());
        }
        if (told) {
            RpcActions.endsWithin(grant.ended(), POLL_MILLIS);
        }
        told = true;
        Duration remaining = grant instanceof Lease lease ? lease.remaining() : CLAIM_PATIENCE;
        if (!grant.isHeld()) {
            return map("State", "lost", "Term", term.toNanos());
        }
        keepUntil = System.nanoTime() + (grant instanceof Lease ? remaining : CLAIM_LINGER).toNanos();
        return map("Remaining", remaining.toNanos(), "State", "held", "Term", term.toNanos(), "Token", grant.token());
    }

    Map<String, @Nullable Object> problem() throws RpcException {
        return map(
                "Problem",
                leases.voters().isEmpty()
                        ? ""
                        : RpcActions.await(leases.holder(name)
                                .handle((holder, failure) -> failure == null ? "" : RpcActions.reason(failure))));
    }

    /** Gives the name back at once, which also ends a poll. Returns when that is answered. */
    void release() {
        giveBackAfter(0);
        polled.join();
        poller.shutdown();
    }

    /** Gives the name back when the client can no longer count on it. */
    @Override
    public void close() {
        request.cancel(false);
        // A poll that is under way may still promise more time.
        poller.execute(() -> giveBackAfter(keepUntil - System.nanoTime()));
        poller.shutdown();
    }

    private void giveBackAfter(long nanos) {
        request.cancel(false);
        long delay = Math.max(nanos, spreadUntil - System.nanoTime());
        var _ = outcome.thenAcceptAsync(
                grant -> grant.ifPresent(Grant::release),
                delay <= 0
                        ? Runnable::run
                        : CompletableFuture.delayedExecutor(delay, TimeUnit.NANOSECONDS, Runnable::run));
    }
}
