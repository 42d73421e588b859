package dev.hearsay.examples.dynamo;

import static java.util.concurrent.CompletableFuture.failedFuture;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.message.HandlerFailedException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Reads and writes any key. A read needs r answers, and a write needs w. */
@SuppressWarnings("FutureReturnValueIgnored") // Replica.repair makes up for a failed read repair.
record Coordinator(Cluster cluster, Partitions ring, int r, int w) {
    CompletableFuture<Versions> get(String key) {
        return quorum(key, Replica.READ, key, r);
    }

    /** The first member that answers gives the write its version. Then the result is replicated. */
    CompletableFuture<Versions> put(String key, Map<String, Long> context, List<String> values) {
        return version(ring.map().preferenceList(key), new Replica.Write(key, context, values))
                .thenCompose(first -> quorum(key, Replica.MERGE, new Replica.Copy(key, first), w));
    }

    private CompletableFuture<Versions> version(List<String> members, Replica.Write write) {
        return cluster.request(members.get(0), Replica.WRITE, write)
                .exceptionallyCompose(failure -> failure instanceof HandlerFailedException || members.size() == 1
                        ? failedFuture(failure)
                        : version(members.subList(1, members.size()), write));
    }

    /** A sloppy quorum: if too few replicas answer, the other members stand in. */
    private <Q> CompletableFuture<Versions> quorum(String key, RequestType<Q, Versions> type, Q payload, int needed) {
        return ring.requestReplicas(key, needed, type, payload)
                .exceptionallyCompose(tooFew -> cluster.request(ring.map().preferenceList(key), needed, type, payload))
                .thenApply(answers -> readRepair(key, answers));
    }

    private Versions readRepair(String key, Map<String, Versions> answers) {
        Versions newest = answers.values().stream().reduce(Versions.NONE, Versions::merge);
        answers.forEach((member, versions) -> {
            if (!versions.equals(newest)) {
                cluster.send(member, Replica.MERGE, new Replica.Copy(key, newest));
            }
        });
        return newest;
    }
}
