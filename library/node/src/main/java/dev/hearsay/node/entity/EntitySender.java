package dev.hearsay.node.entity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.internal.Encoding;
import dev.hearsay.api.internal.Require;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.node.callback.EntityThread;
import java.util.concurrent.CompletableFuture;

/** What the application has of a type, whether or not its member owns keys. Thread-safe. */
record EntitySender<E>(Partitions partitions) implements Entities<E> {
    @Override
    public <Q, R> CompletableFuture<R> request(String key, RequestType<Q, R> type, Q payload) {
        requireNonNull(key, "key is null");
        requireNonNull(type, "type is null");
        requireNonNull(payload, "payload is null");
        Require.size("key", key.getBytes(UTF_8).length, MAX_KEY_BYTES);
        byte[] bytes = Encoding.ofMessage(type.request(), payload);
        Require.size("payload", bytes.length, MAX_PAYLOAD_BYTES);
        return partitions.request(key, Envelope.carrier(type), Envelope.request(bytes, EntityThread.isCurrent()));
    }

    @Override
    public CompletableFuture<Void> drop(String key) {
        Require.size("key", requireNonNull(key, "key is null").getBytes(UTF_8).length, MAX_KEY_BYTES);
        return partitions.request(key, EntityHost.EXPIRE, new byte[0]).thenApply(empty -> null);
    }

    @Override
    public String owner(String key) {
        return partitions.owner(key);
    }

    @Override
    public void close() {
        partitions.close();
    }
}
