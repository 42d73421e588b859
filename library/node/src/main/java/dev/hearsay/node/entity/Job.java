package dev.hearsay.node.entity;

import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.KeyRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A request at its key's owner.
 *
 * @param request has the payload in its {@link Envelope}
 * @param nested whether the code of another entity may be waiting for the reply
 * @param arrivalTick the table's count of ticks
 * @param repeated whether its handler has found a stale entity once
 * @param reply takes an envelope
 */
record Job<E>(
        Handler<E, ?, ?> handler,
        KeyRequest<byte[]> request,
        boolean nested,
        long arrivalTick,
        boolean repeated,
        CompletableFuture<byte[]> reply) {
    Job<E> repeat() {
        return new Job<>(handler, request, nested, arrivalTick, true, reply);
    }

    /** The application's handler of one name. */
    record Handler<E, Q, R>(RequestType<Q, R> type, Entities.Handler<E, Q, CompletionStage<R>> code) {}
}
