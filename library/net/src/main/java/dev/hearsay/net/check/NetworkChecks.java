package dev.hearsay.net.check;

import dev.hearsay.api.service.CheckTarget;
import dev.hearsay.net.transport.Transport;
import dev.hearsay.node.service.CheckRunner.Result;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** Runs a bounded number of {@link Attempt}s on an event loop of their own, where TLS handshakes cannot delay a node. Thread-safe. */
@SuppressWarnings("FutureReturnValueIgnored") // Each outcome arrives in the result of its run.
final class NetworkChecks {
    private final EventLoopGroup group;
    private final EventLoop loop;
    private final Dialer dialer;

    // Only the loop touches these.
    private final Set<Run> waiting = new LinkedHashSet<>();
    private int free;

    private record Run(CheckTarget target, Duration timeout, CompletableFuture<Result> result) {}

    NetworkChecks(Transport transport, ThreadFactory threads, int limit) {
        this.group = transport.loops(1, threads);
        this.loop = group.next();
        this.dialer = new Dialer(transport, loop, threads);
        this.free = limit;
    }

    CompletableFuture<Result> run(CheckTarget target, Duration timeout) {
        Run run = new Run(target, timeout, new CompletableFuture<>());
        loop.execute(() -> {
            waiting.add(run);
            run.result.whenCompleteAsync((result, failure) -> ended(run), loop);
            startNext();
        });
        return run.result;
    }

    private void ended(Run run) {
        if (!waiting.remove(run)) {
            free++;
            startNext();
        }
    }

    private void startNext() {
        if (free == 0 || waiting.isEmpty()) {
            return;
        }
        Run run = waiting.iterator().next();
        waiting.remove(run);
        free--;
        ask(run, run.target, 0, System.nanoTime() + run.timeout.toNanos());
    }

    /** All redirects of a run share its turn and its timeout. */
    private void ask(Run run, CheckTarget target, int redirects, long deadline) {
        CompletableFuture<Result> verdict = new CompletableFuture<>();
        run.result.whenComplete((result, cancelled) -> verdict.cancel(false));
        try {
            Attempt attempt = attempt(target, redirects, verdict);
            long leftNanos = deadline - System.nanoTime();
            Future<?> timer = loop.schedule(() -> attempt.timeOut(run.timeout), leftNanos, TimeUnit.NANOSECONDS);
            attempt.onEnd(loop, () -> timer.cancel(false));
            verdict.thenAccept(result -> {
                CheckTarget next = attempt.next();
                if (next == null) {
                    run.result.complete(result);
                } else {
                    ask(run, next, redirects + 1, deadline);
                }
            });
            dialer.dial(attempt, Duration.ofNanos(leftNanos));
        } catch (RuntimeException | LinkageError e) {
            run.result.completeExceptionally(e);
        }
    }

    private static Attempt attempt(CheckTarget target, int redirects, CompletableFuture<Result> verdict) {
        return switch (target) {
            case CheckTarget.Http http -> new HttpAttempt(http, redirects, verdict);
            case CheckTarget.Grpc grpc -> new GrpcAttempt(grpc, verdict);
            case CheckTarget.Tcp tcp -> new TcpAttempt(tcp, verdict);
            case CheckTarget.Script _, CheckTarget.Ttl _ ->
                throw new IllegalArgumentException(target + " needs no network");
        };
    }

    void close() {
        dialer.close();
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
