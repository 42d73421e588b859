package dev.hearsay.node.request;

import dev.hearsay.api.message.QuorumException;
import dev.hearsay.node.callback.Promises;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Gathers the first replies to one request to several members. The other calls go on after the result, because a write
 * must still reach the slower replicas. Thread-safe.
 */
final class QuorumCall<R> {
    private final String name;
    private final Set<String> members;
    private final int needed;
    private final CompletableFuture<Map<String, R>> result;
    private final List<CompletableFuture<R>> calls = new ArrayList<>();
    private final Map<String, R> replies = new LinkedHashMap<>();
    private final Map<String, Throwable> failures = new LinkedHashMap<>();
    private boolean decided;

    QuorumCall(Promises promises, String name, Set<String> members, int needed) {
        this.name = name;
        this.members = members;
        this.needed = needed;
        this.result = promises.make(this::onResultFailed);
    }

    CompletableFuture<Map<String, R>> start(Function<String, CompletableFuture<R>> ask) {
        if (members.size() < needed) {
            result.completeExceptionally(new QuorumException(name, members.size(), needed, failures));
            return result;
        }
        for (String member : members) {
            CompletableFuture<R> call = ask.apply(member);
            calls.add(call);
            var _ = call.whenComplete((reply, failure) -> onOutcome(member, reply, failure));
        }
        return result;
    }

    /** Only the caller can cancel, so {@link #start} has returned. */
    private void onResultFailed(Throwable failure) {
        if (Promises.cause(failure) instanceof CancellationException) {
            calls.forEach(call -> call.cancel(false));
        }
    }

    /** Runs where chained functions do, so the result can complete here. */
    private void onOutcome(String member, R reply, @Nullable Throwable failure) {
        if (!decides(member, reply, failure)) {
            return;
        }
        if (failure == null) {
            result.complete(Collections.unmodifiableMap(replies));
        } else {
            result.completeExceptionally(new QuorumException(name, members.size(), needed, failures));
        }
    }

    private synchronized boolean decides(String member, R reply, @Nullable Throwable failure) {
        if (decided) {
            return false;
        }
        if (failure == null) {
            replies.put(member, reply);
        } else {
            failures.put(member, Promises.cause(failure));
        }
        decided = replies.size() == needed || members.size() - failures.size() < needed;
        return decided;
    }
}
