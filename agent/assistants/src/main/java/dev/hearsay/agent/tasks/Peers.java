package dev.hearsay.agent.tasks;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.hearsay.agent.Causes;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Codec;
import dev.hearsay.api.lease.Claim;
import dev.hearsay.api.message.NoHandlerException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.message.UnsupportedMemberException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Asks the boards of all other live members. Confined to the board's thread, on which its futures complete. */
record Peers(Cluster cluster, ScheduledExecutorService loop) {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final long RETRY_MILLIS = 50;

    /** Enough attempts to outlast the detection of a member that has died or hangs. */
    private static final int ATTEMPTS = 20;

    /** How long a change waits for those of other members. Less than the minute after which clients give up. */
    private static final int LOCK_SECONDS = 45;

    /** Makes the receiver fetch all that the sender has written. */
    private static final RequestType<String, String> CATCH_UP = request("catch-up");

    /** A reply. Its text is empty if the member is gone or has no board, and null if the member is live but silent. */
    record Answer(String member, @Nullable String text) {}

    static RequestType<String, String> request(String name) {
        return RequestType.of(ItemMap.PREFIX + name, Codec.TEXT, Codec.TEXT).withTimeout(TIMEOUT);
    }

    /** Starts to serve the others' {@link #replicate}. */
    Cluster.Subscription serve() {
        return cluster.onRequestAsync(
                CATCH_UP, request -> cluster.state().caughtUp(request.from()).thenApply(done -> ""));
    }

    /** Completes when the write is stored here, and the other live members have it or have had their time. */
    CompletableFuture<Void> replicate(CompletableFuture<?> write) {
        return write.thenComposeAsync(stored -> askAll(CATCH_UP, ""), loop).thenAccept(answers -> {});
    }

    static CompletableFuture<Void> all(Stream<? extends CompletableFuture<?>> futures) {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new));
    }

    /** Runs an operation while no live member, this one included, runs another under that name. */
    <T> CompletableFuture<T> exclusively(String name, Supplier<CompletableFuture<T>> operation) {
        CompletableFuture<Claim> lock = cluster.leases().claim(List.of(ItemMap.PREFIX + "lock/" + name));
        var timer = loop.schedule(() -> lock.cancel(false), LOCK_SECONDS, TimeUnit.SECONDS);
        return lock.handleAsync((claim, failure) -> timer.cancel(false), loop).thenCompose(decided -> {
            if (lock.isCancelled()) {
                throw new Refusal("Another member has not answered for " + LOCK_SECONDS
                        + " s, so nothing was changed. Try again.");
            }
            return lock.thenCompose(claim -> completedFuture(true)
                    .thenCompose(held -> operation.get())
                    .whenCompleteAsync((result, failure) -> claim.release(), loop));
        });
    }

    /** Completes when this member knows the claims of all live members. Each sends its own before it first votes. */
    CompletableFuture<Void> claimsArrived() {
        boolean alone = cluster.members().stream().filter(Peers::isPresent).count() <= 1;
        return alone
                ? completedFuture(null)
                : exclusively("member/" + cluster.self().name(), () -> completedFuture(null));
    }

    /** Asks all at once. Never fails. */
    CompletableFuture<List<Answer>> askAll(RequestType<String, String> type, String question) {
        String self = cluster.self().name();
        List<CompletableFuture<Answer>> answers = cluster.members().stream()
                .filter(member -> member.status().live() && !member.name().equals(self))
                .map(member -> ask(member.name(), type, question))
                .toList();
        return CompletableFuture.allOf(answers.toArray(new CompletableFuture<?>[0]))
                .thenApply(all -> answers.stream().map(CompletableFuture::join).toList());
    }

    /** Asks one. Never fails. */
    CompletableFuture<Answer> ask(String member, RequestType<String, String> type, String question) {
        return ask(member, type, question, ATTEMPTS);
    }

    private CompletableFuture<Answer> ask(String member, RequestType<String, String> type, String question, int left) {
        return cluster.request(member, type, question)
                .thenApplyAsync(text -> new Answer(member, text), loop)
                .exceptionallyComposeAsync(
                        failure -> {
                            if (hasNoBoard(failure) || !isPresent(member)) {
                                return CompletableFuture.completedFuture(new Answer(member, ""));
                            }
                            return left == 1
                                    ? CompletableFuture.completedFuture(new Answer(member, null))
                                    : pause().thenCompose(over -> ask(member, type, question, left - 1));
                        },
                        loop);
    }

    private static boolean hasNoBoard(Throwable failure) {
        Throwable cause = Causes.unwrap(failure);
        return cause instanceof NoHandlerException || cause instanceof UnsupportedMemberException;
    }

    boolean isPresent(String member) {
        return cluster.member(member).filter(Peers::isPresent).isPresent();
    }

    /** Returns whether the member is live, and has not said goodbye. */
    static boolean isPresent(ClusterMember member) {
        return member.status().live() && member.status() != ClusterMember.Status.LEAVING;
    }

    private CompletableFuture<Boolean> pause() {
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        var _ = loop.schedule(() -> over.complete(true), RETRY_MILLIS, TimeUnit.MILLISECONDS);
        return over;
    }
}
