package dev.hearsay.examples.dynamo;

import static java.util.concurrent.CompletableFuture.failedFuture;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.message.HandlerFailedException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Reads and writes any key. A read needs r answers, and a write needs w. */
@SuppressWarnings("FutureReturnValueIgnored") // Replica.repair makes up for a failed read repair.
record Coordinator(Cluster cluster, Partitions ring, int r, int w) {
    private record Answer(String member, Versions versions) {}

    CompletableFuture<Versions> get(String key) {
        return quorum(key, Replica.READ, key, r);
    }

    /** The first member that answers gives the write its version. Then the result is replicated. */
    CompletableFuture<Versions> put(String key, Map<String, Long> context, List<String> values) {
        Queue<String> members = new ConcurrentLinkedQueue<>(ring.map().preferenceList(key));
        return ask(members.remove(), members, Replica.WRITE, new Replica.Write(key, context, values))
                .thenCompose(first -> quorum(key, Replica.MERGE, new Replica.Copy(key, first.versions()), w));
    }

    /** A sloppy quorum: asks the first N members that answer, whether or not they own the key. */
    private <Q> CompletableFuture<Versions> quorum(String key, RequestType<Q, Versions> type, Q payload, int needed) {
        List<String> members = ring.map().preferenceList(key);
        int n = Math.min(members.size(), ring.map().settings().replicas());
        Queue<String> standIns = new ConcurrentLinkedQueue<>(members.subList(n, members.size()));
        Queue<Answer> answers = new ConcurrentLinkedQueue<>();
        CompletableFuture<Versions> result = new CompletableFuture<>();
        List<CompletableFuture<Void>> calls = new ArrayList<>();
        for (String owner : members.subList(0, n)) {
            calls.add(ask(owner, standIns, type, payload).thenAccept(answer -> {
                answers.add(answer);
                if (answers.size() >= needed) {
                    result.complete(merged(answers));
                }
            }));
        }
        CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new)).whenComplete((all, failure) -> {
            result.completeExceptionally(new IllegalStateException("no quorum: " + answers.size() + " of " + needed));
            readRepair(new Replica.Copy(key, merged(answers)), answers);
        });
        return result;
    }

    private <Q> CompletableFuture<Answer> ask(
            String member, Queue<String> standIns, RequestType<Q, Versions> type, Q payload) {
        return cluster.request(member, type, payload)
                .thenApply(versions -> new Answer(member, versions))
                .exceptionallyCompose(failure -> {
                    String next = failure.getCause() instanceof HandlerFailedException ? null : standIns.poll();
                    return next == null ? failedFuture(failure) : ask(next, standIns, type, payload);
                });
    }

    private void readRepair(Replica.Copy newest, Queue<Answer> answers) {
        answers.stream()
                .filter(answer -> !answer.versions().equals(newest.versions()))
                .forEach(stale -> cluster.send(stale.member(), Replica.MERGE, newest));
    }

    private static Versions merged(Queue<Answer> answers) {
        return answers.stream().map(Answer::versions).reduce(Versions.NONE, Versions::merge);
    }
}
