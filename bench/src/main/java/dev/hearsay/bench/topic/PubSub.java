package dev.hearsay.bench.topic;

import java.io.IOException;
import java.util.function.Consumer;

/** A system under test, with one publisher. */
interface PubSub extends AutoCloseable {
    static PubSub start(String system) throws IOException {
        return switch (system) {
            case "redis" -> new RedisPubSub();
            case "nats" -> new NatsPubSub();
            default -> new HearsayPubSub();
        };
    }

    /** Subscribes to a system that another process has started. Subscribers are numbered from 1. */
    static AutoCloseable listen(String system, int number, Consumer<byte[]> listener) throws IOException {
        return switch (system) {
            case "redis" -> RedisPubSub.listen(listener);
            case "nats" -> NatsPubSub.listen(listener);
            default -> HearsayPubSub.listen(number, listener);
        };
    }

    /** Starts a subscriber, and returns what ends it without a goodbye. */
    AutoCloseable subscribe(Consumer<byte[]> listener) throws Exception;

    /** Returns when the system has confirmed the message. */
    void publish(byte[] payload) throws Exception;

    /** Publishes without waiting. The message may stay in a buffer until {@link #flush}. */
    void pipeline(byte[] payload) throws IOException;

    default void flush() throws IOException {}

    @Override
    void close() throws IOException;
}
